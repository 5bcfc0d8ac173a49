using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The functions of <see cref="UserTests"/> in the commands.</summary>
public sealed class TestFunctionTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly string _assembly;

    public TestFunctionTests() => _assembly = UserAssembly.WriteTests(_folder.Path);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Each_case_of_a_test_is_listed_and_one_that_cannot_be_invoked_is_named()
    {
        CommandRun run = Run("scenarios");

        Assert.Matches("^Left out: the test Mine.Broken, because it throws FailException .*no server\n$", run.Error);
        Assert.Equal(
            [
                "Mine.Store-True", "Mine.Store-False", "Mine.Peers", "Mine.Awaiting-2", "Mine.Awaiting-3", "Mine.Expecting", "Mine.Scoped",
                "Mine.Scoped+2",
            ],
            run.Out.TrimEnd().Split('\n').Select(static line => line.Split(' ')[0]));
        Assert.Matches("^Mine.Expecting .*runs only by name", Assert.Single(run.Out.Split('\n'), static line => line.Contains("by name")));
    }

    [Fact]
    public void A_test_shrinks_its_random_faults_and_the_command_replays_its_recording()
    {
        string message = Assert.Throws<SimulationFailedException>(() => UserTests.RunStore(flushes: false)).Message;
        string recording = Regex.Match(message, @"\n  reproduce .*SIMGRAPH_REPLAY=['""]?(.*\.simgraph)").Groups[1].Value;

        var plan = (RandomFaultPlan)PlanText.Read(RunArtifact.Load(recording).Plan!, typeof(RandomFaultPlan));
        Assert.Equal([MachineFaultKind.PowerLoss], plan.Faults.Select(one => one.Kind).Concat(plan.Triggers.Select(one => one.Kind)));
        Assert.Contains("every step is as recorded", Run("repro", recording).Out, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_recording_of_the_commands_fails_only_its_own_case_of_the_test()
    {
        CommandRun run = Run("run", "--scenario", "store-false", "--seeds", "30", "--shrink-time", "0s", "--artifacts", _folder.Path);
        Assert.False(run.Out.Contains("Not checked", StringComparison.Ordinal), run.Out);
        string found = Regex.Match(run.Out, "\n  recording +(.*)").Groups[1].Value;
        string shrunk = Regex.Match(Run("shrink", found, "--artifacts", _folder.Path).Out, "\n  recording +(.*)").Groups[1].Value;

        void Replay(bool flushes) =>
            new SeedTest(new FunctionScenario("Store", UserTests.StoreOf(flushes), new()), new(), new("Store")).RunRecording(shrunk, null);

        Assert.Contains("the write is lost", Assert.Throws<SimulationFailedException>(() => Replay(flushes: false)).Message);
        Replay(flushes: true);
    }

    [Fact, Slow]
    public void A_seed_that_differs_in_another_process_is_a_violation()
    {
        CommandRun run = Run("run", "--scenario", "Mine.Peers", "--seeds", "1", "--artifacts", _folder.Path);

        Assert.Equal(SimGraph.Soak.ExitCodes.Nondeterminism, run.ExitCode);
        Assert.Contains("nondeterminism.other-process", run.Out, StringComparison.Ordinal);
        Assert.Matches("reproduce .* run --scenario .* --from 1 --seeds 1", run.Out);
    }

    [Fact]
    public void A_scenario_runs_while_the_objects_and_variables_of_its_test_are_alive() =>
        Assert.Contains("All held.", Run("repro", "1", "--scenario", "Scoped+2").Out, StringComparison.Ordinal);

    [Fact]
    public void A_command_about_the_only_class_invokes_no_test()
    {
        using var other = new TemporaryFolder();

        CommandRun run = CommandRun.Of([], "repro", "1", "--assembly", UserAssembly.WriteTests(other.Path, "Only"));

        Assert.Contains("hash", run.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("Mine.Broken", run.Error, StringComparison.Ordinal);
    }

    private CommandRun Run(params string[] args) => CommandRun.Of([], [.. args, "--assembly", _assembly]);
}
