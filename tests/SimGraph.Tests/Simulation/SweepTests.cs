using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Trace;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Simulation;

public sealed class SweepTests
{
    private const int Seeds = 4 * SweepPlanner.SeedsPerRound;

    private readonly SweepScenario _scenario = new([Crash]);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Sweeps_crash_a_rare_procedure_and_then_its_repair(int crashes)
    {
        ViolationGroup found = Explore(new SweepScenario([Crash], crashes)).Violations.Single();
        Assert.Equal((SweepScenario.Check, crashes), (found.First.Name, ((Sweep)found.Case).Faults.Count));
    }

    [Fact]
    public void Only_faults_that_the_scenario_allows_are_injected()
    {
        CampaignReport slowed = Explore(new SweepScenario([SlowDiskCall]));
        Assert.Empty(slowed.Violations);
        Assert.NotEqual(0, slowed.Sweeps);
        Assert.Equal(Seeds, slowed.Runs);
        Assert.Equal(0, Explore(new SweepScenario(allowed: null)).Sweeps);
        Assert.Equal(0, Explore(_scenario, new() { Profile = Profiles.Performance }).Sweeps);
    }

    [Fact]
    public void The_result_does_not_depend_on_the_number_of_threads()
    {
        CampaignReport one = Explore(_scenario, new() { Jobs = 1, KeepGoing = true });
        CampaignReport many = Explore(_scenario, new() { Jobs = 5, KeepGoing = true });
        Assert.Equal((one.Hash, one.Sweeps, one.Violations.Single().Runs), (many.Hash, many.Sweeps, many.Violations.Single().Runs));
    }

    [Fact]
    public void A_sweep_repeats_its_seed_until_the_fault_and_ends_early()
    {
        RunCase sweep = Explore(_scenario).Violations.Single().Case;
        var sound = new SweepScenario([Crash], crashesToFail: 9);
        List<TraceRecord> plain = [];
        List<TraceRecord> swept = [];
        sound.Run(new ScenarioRequest { Seed = sweep.Seed, TraceListener = plain.Add });
        sound.Run(new ScenarioRequest { Seed = sweep.Seed, TraceListener = swept.Add }, sweep.Plan!);
        long step = swept.First(static record => record.Kind == TraceKind.Fault).Step;
        Assert.Equal(plain.Where(record => record.Step < step - 1), swept.Where(record => record.Step < step - 1));
        Assert.True(swept[^1].At < plain[^1].At / 2);
    }

    [Fact]
    public void The_failure_of_a_sweep_is_recorded_and_shrunk()
    {
        using var folder = new TemporaryFolder();
        ViolationGroup found = Explore(_scenario, new() { ArtifactFolder = folder.Path }).Violations.Single();
        ReplayReport replay = Replay.Run(_scenario, RunArtifact.Load(found.ArtifactPath!), new ScenarioRequest { Seed = 0 });
        Assert.True(replay is { HashCameBack: true, ViolationCameBack: true, Artifact.Violation.Name: SweepScenario.Check });

        FailingCase failing = found.GivenCase!;
        ShrinkReport shrunk = new Shrinker(_scenario, failing, new ShrinkOptions { Jobs = 1 }).Run(TestContext.Current.CancellationToken)!;
        Assert.Equal(Crash, Assert.Single(((SweepScenario.SweptPlan)shrunk.Smallest.Plan).Triggers).Kind);
    }

    [Fact]
    public void A_simulation_test_runs_sweeps_and_names_a_recording_that_repeats_the_failure()
    {
        var options = new SimulationTestOptions { ShrinkTime = TimeSpan.Zero, Jobs = 1 };
        string report = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(_scenario, TimeSpan.FromMinutes(2), options))
            .Message;
        string path = report.Split(TestVariables.ReplayName)[1].Split(RunArtifact.Extension)[0].TrimStart('=', ' ', '\'', '"');
        SimulationFailedException again = Assert.Throws<SimulationFailedException>(
            () => new SeedTest(_scenario, options, new("again")).RunRecording(path + RunArtifact.Extension, breakAtStep: null));
        Assert.Equal(SweepScenario.Check, again.Violation!.Name);
    }

    [Fact]
    public void A_soak_session_stores_the_faults_and_repeats_them()
    {
        CampaignReport report = Explore(_scenario);
        using var database = SoakDatabase.OpenFile(":memory:");
        var state = SoakState.BeginOrResume(database, "commit", "build", "options");
        state.Add(0, new Turn(_scenario.Name, Profiles.Swarm, 1), TurnResult.Of(report, "artifacts"));
        SoakFailure failure = state.History.Failures().Single();
        Assert.Equal(Variant.Run, failure.Subject.Method);
        ScenarioOutcome again = failure.Variant.CaseOf(failure.Seed).Run(_scenario, new ScenarioRequest { Seed = failure.Seed });
        Assert.Equal(report.Violations[0].Simplest!.Value.Violation, again.Result.Violation);
    }

    [Theory]
    [InlineData("sweep 1 2 3")]
    [InlineData("sweep 1 2 1 200 5")]
    public void Invalid_faults_are_refused(string variant) =>
        Assert.Throws<UsageException>(() => Variant.Parse(variant).CaseOf(1).PlanIn(_scenario, Profiles.Swarm));

    private static CampaignReport Explore(SweepScenario scenario, ExplorerOptions? options = null)
    {
        options ??= new ExplorerOptions();
        return new Explorer(scenario, options with { Seeds = Seeds, Sweeps = Sweep.PlannerFor(scenario, options.Profile) })
            .Run(TestContext.Current.CancellationToken);
    }
}
