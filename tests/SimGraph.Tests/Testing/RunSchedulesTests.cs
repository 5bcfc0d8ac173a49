using System.Text.RegularExpressions;
using LockService;
using SimGraph.Properties.Interleavings;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Strategies;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Strategies;
using Xunit;

namespace SimGraph.Tests.Testing;

public sealed class RunSchedulesTests
{
    private static readonly TimeSpan Time = RealTime.NoTimeout;

    [Fact]
    public void A_passing_test_returns_its_bound_and_what_the_seed_has_fixed()
    {
        ScheduleCoverage coverage = SimulationTest.RunSchedules(new LockScenario(fencing: true), preemptions: 1, seed: 3, Time);
        Assert.Equal((1, 3ul), (coverage.Bound, coverage.Seed));
        Assert.Contains("network.latency", coverage.FixedChoices);
    }

    [Fact]
    public void A_failed_schedule_has_a_story_and_a_recording_that_replays()
    {
        IScenario bug = InterleavingScenarios.Broken.Single(static scenario => scenario.Name == "interleavings-aba");
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.RunSchedules(bug, time: Time));
        Assert.Equal(("interleavings.aba", 1ul), (failure.Violation!.Name, failure.Seed));
        Assert.True(File.Exists(Regex.Match(failure.Message, "\n  page +(.*)").Groups[1].Value), failure.Message);

        string recording = Regex.Match(failure.Message, @"\n  reproduce .*SIMGRAPH_REPLAY=['""]?(.*\.simgraph)").Groups[1].Value;
        var alone = new SeedTest(bug, new SimulationTestOptions(), new("Any_test"));
        SimulationFailedException again = Assert.Throws<SimulationFailedException>(() => alone.RunRecording(recording, breakAtStep: null));
        Assert.Equal((failure.Violation.Name, failure.Violation.Step), (again.Violation!.Name, again.Violation.Step));
    }

    [Fact]
    public void A_test_whose_time_ends_before_its_bound_is_inconclusive()
    {
        // No machine finishes these 10^38 schedules.
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(
            () => SimulationTest.RunSchedules(new TinyProgram(tasks: 6, yields: 8), preemptions: 60, time: TimeSpan.FromMilliseconds(50)));
        Assert.Null(failure.Violation);
        Assert.Matches("SIMGRAPH_TIME='?10m", failure.Message);
    }

    [Fact]
    public void A_finished_bound_passes_and_names_the_required_probes_that_its_seed_has_missed()
    {
        ScheduleCoverage coverage = SimulationTest.RunSchedules(new NeedsACrash(), preemptions: 3, time: Time);
        Assert.InRange(coverage.Schedules, CampaignReport.DefaultRunsForProbes, long.MaxValue);
        Assert.EndsWith("no schedule reached these required probes: crash.", coverage.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(StrategyCatalog.DepthFirst, 300, false)]
    [InlineData(StrategyCatalog.Portfolio, 200, true)]
    public void Only_dfs_alone_need_not_hit_the_required_probes(string strategy, long runs, bool isInconclusive)
    {
        CampaignReport report = StrategySource.Explore(
            new NeedsACrash(), StrategyCatalog.CreateAll(strategy, new()), new() { Seeds = runs }, TestContext.Current.CancellationToken);
        Assert.Equal(isInconclusive, report.Shortcoming is not null);
    }

    [Fact]
    public void A_task_that_polls_does_not_starve_the_one_that_it_waits_for()
    {
        ScheduleCoverage coverage = SimulationTest.RunSchedules(
            static async (world, harness) =>
            {
                bool isSet = false;
                await using var scope = new TaskScope(harness.Tasks, "setter");
                scope.Run("set", _ =>
                {
                    isSet = true;
                    return Task.CompletedTask;
                });
                while (!isSet)
                {
                    await Task.Yield();
                }
            },
            preemptions: 1,
            time: Time);
        Assert.Equal(1, coverage.Bound);
    }

    private sealed class NeedsACrash : IScenario
    {
        public string Name => "needs-a-crash";

        public string Description => "for tests";

        public IReadOnlyList<string> RequiredProbes => ["crash"];

        public ScenarioOutcome Run(ScenarioRequest request) => new TinyProgram(tasks: 3, yields: 3).Run(request);
    }
}
