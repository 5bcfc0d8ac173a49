using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Testing;

/// <summary>No output lets a history that was not decided look like a pass.</summary>
public sealed class UndecidedHistoryTests
{
    private const string Caveat = "but 1 history was not decided within the limits, and may not be linearizable";

    /// <summary>Only the history of seed 1 is too hard.</summary>
    private static readonly FunctionScenario Scenario =
        new("hard", static (world, _) => RecordAsync(world, world.Options.Seed == 1), new());

    [Fact]
    public void A_test_counts_them_and_is_inconclusive_if_there_are_no_others()
    {
        string Run(int seeds) => new TimedTest(Scenario, new() { Seeds = seeds }, new("test")).Run(time: null);

        if (!ScenarioCollector.TryCollect(Scenario))
        {
            Assert.Equal($"2 seeds passed, {Caveat}.", Run(seeds: 2));
            Assert.Contains("no history was decided", Assert.Throws<SimulationFailedException>(() => Run(seeds: 1)).Message);
        }
    }

    [Fact]
    public void The_commands_do_the_same()
    {
        CommandRun Run(params string[] args) => CommandRun.Of([Scenario], [.. args, "--scenario", "hard"]);

        Assert.Contains($"No check has failed, {Caveat}.", Run("repro", "1").Out, StringComparison.Ordinal);
        Assert.Contains("All held.", Run("repro", "2").Out, StringComparison.Ordinal);
        Assert.Contains($"Violations: none, {Caveat}", Run("run", "--seeds", "2").Out, StringComparison.Ordinal);
        Assert.Equal(7, Run("run", "--seeds", "1").ExitCode);
    }

    // The limits of KeyValueHistory would take a second to reach.
    private static Task RecordAsync(World world, bool isHard)
    {
        Operation<KeyValueAction> Call(int client, KeyValueActionKind kind) => new(client, new(kind, "key", "1", Outcome.Done), 0, 1);

        JudgeLimits limits = isHard ? new() { StepsMax = 1 } : new();
        Operation<KeyValueAction>[] history = [Call(0, KeyValueActionKind.Get), Call(1, KeyValueActionKind.Put)];
        HistoryJudge.Judge(world, new KeyValueModel(), limits, history, new HistoryTimes(), "call");
        return Task.CompletedTask;
    }
}
