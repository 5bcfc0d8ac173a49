using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class ViolationSignatureTests
{
    [Fact]
    public void A_campaign_groups_exceptions_by_their_invariant_or_task_and_not_by_machines_or_numbers()
    {
        var scenario = new ExplorationScenario("four-defects", static async (world, _) =>
        {
            ulong seed = world.Options.Seed;
            await world.AddMachine($"m{seed}", new MachineOptions()).Boot(async (platform, stop) =>
            {
                await using var scope = new TaskScope(platform.Tasks, $"node-{seed}");
                scope.Run(seed % 2 == 0 ? "flush" : $"send-{seed}", _ => FailAsync(seed));
                await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
            }).Exited;
        });
        var options = new ExplorerOptions { FromSeed = 1, Seeds = 8, KeepGoing = true, ArtifactFolder = null };
        CampaignReport report = new Explorer(scenario, options).Run(TestContext.Current.CancellationToken);
        Assert.Equal(
            [
                "unhandled.InvariantViolationException (terms grow)", "unhandled.InvariantViolationException (logs match)",
                "unhandled.FormatException (task send-N)", "unhandled.FormatException (task flush)",
            ],
            report.Violations.Select(static group => ViolationSignature.Of(group.First)));
        Assert.All(report.Violations, static group => Assert.Equal(2, group.Runs));
    }

    [Theory]
    [InlineData("unhandled.IOException (shop, A.B)", "task x on y", "unhandled.IOException (shop, A.B)")]
    [InlineData("unhandled.IOException", "task n1/send-2 (started at A.cs:3) on n1 failed", "unhandled.IOException (task send-N)")]
    [InlineData("leak.orphan", "a continuation of task main/flush on n1 is queued", "leak.orphan (task flush)")]
    [InlineData("own.check", "task x on y", "own.check")]
    [InlineData("thrown (api, lambda_method7)", "x\n   at lambda_method7(Closure)", "thrown (api)")]
    [InlineData("thrown (api, lambda_method7)", "x\n   at lambda_method7(Closure)\n   at Polly.Run()", "thrown (api, Polly.Run)")]
    public void A_stored_signature_becomes_that_of_today(string stored, string message, string expected) =>
        Assert.Equal(expected, ViolationMigration.UpgradeSignature(stored, message));

    private static async Task FailAsync(ulong seed)
    {
        await Task.Yield();
        Invariant.Check(seed > 2, "terms grow");
        Invariant.Check(seed > 4, "logs match");
        throw new FormatException($"bad byte in a/b on line {seed}");
    }
}
