using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Compatibility;

/// <summary>Uses the <see cref="OldFiles"/> that <c>run</c> and <c>soak</c> have written for these scenarios.</summary>
public sealed class OldScenarioFilesTests : IDisposable
{
    private static readonly ExplorationScenario FailingTasks = new("failing-tasks", static async (world, _) =>
    {
        ulong seed = world.Options.Seed;
        await world.AddMachine($"m{seed}", new MachineOptions()).Boot(async (platform, stop) =>
        {
            await using var scope = new TaskScope(platform.Tasks, $"node-{seed}");
            scope.Run($"send-{seed}", async _ =>
            {
                await Task.Yield();
                Invariant.Check(seed % 2 == 0, "terms grow");
                throw new FormatException();
            });
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
        }).Exited;
    });

    private readonly IScenario[] _scenarios = [ExplorationScenario.LostUpdate(), new SweepScenario([MachineFaultKind.Crash]), FailingTasks];
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory, Slow]
    [InlineData("lost-update-swarm-4", "test.lost-update")]
    [InlineData("windows-swarm-3-sweep-1", SweepScenario.Check)]
    [InlineData("windows-swarm-3-sweep-1-shrunk", SweepScenario.Check)]
    [InlineData("failing-tasks-swarm-1", "unhandled.InvariantViolationException (terms grow)")]
    [InlineData("failing-tasks-swarm-2", "unhandled.FormatException (task send-N)")]
    public void A_recording_has_its_signature_and_repeats_its_failure(string name, string signature)
    {
        string path = OldFiles.Copy($"{name}.simgraph", _folder.Path);
        Violation recorded = RunArtifact.Load(path).Violation!;

        CommandRun repro = CommandRun.Of(_scenarios, "repro", path, "--picture", Path.Join(_folder.Path, "run.html"));

        Assert.Equal(signature, ViolationSignature.Of(recorded));
        Assert.True(repro.ExitCode == (int)recorded.Class, repro.Out + repro.Error);
        Assert.Contains($"{recorded.Class.ToString().ToUpperInvariant()} {recorded.Name}", repro.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void The_recording_of_a_sweep_can_be_shrunk()
    {
        string path = OldFiles.Copy("windows-swarm-3-sweep-1.simgraph", _folder.Path);

        CommandRun shrink = CommandRun.Of(_scenarios, "shrink", path, "--jobs", "1", "--artifacts", _folder.Path);

        Assert.Contains("FAULT a is killed", shrink.Out, StringComparison.Ordinal);
        string shrunk = Assert.Single(Directory.GetFiles(_folder.Path, "*.simgraph"), file => file != path);
        Assert.Equal(SweepScenario.Check, RunArtifact.Load(shrunk).Violation!.Name);
    }

    [Fact]
    public void The_failures_in_a_soak_state_are_known_when_they_occur_again()
    {
        using var database = SoakDatabase.OpenFile(OldFiles.Copy("soak.db", _folder.Path));
        var state = SoakState.BeginOrResume(database, "unknown", "build", "options");
        var options = new ExplorerOptions { FromSeed = 101, Seeds = 2, KeepGoing = true, ArtifactFolder = null };
        CampaignReport report = new Explorer(FailingTasks, options).Run(TestContext.Current.CancellationToken);

        TurnResult result = TurnResult.Empty with { Runs = 2, Violations = [.. report.Violations.Select(RunSummaryViolation.Of)] };
        state.Add(0, new Turn(FailingTasks.Name, "swarm", 101), result);

        SoakFailure[] failures = [.. state.History.Failures().Where(static failure => failure.Scenario == FailingTasks.Name)];
        Assert.Equal([FailureStatus.Known, FailureStatus.Known], failures.Select(static failure => failure.Status));
        Assert.All(failures, static failure => Assert.NotEmpty(failure.Diagnosis!.Picture));
    }
}
