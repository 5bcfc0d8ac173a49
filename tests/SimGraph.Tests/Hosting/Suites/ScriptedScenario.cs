using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>Stands in for the hosted scenario of a <see cref="ScriptedSuite"/>.</summary>
internal sealed class ScriptedScenario(Func<TestRun, TestRunResult> script) : PlannedScenario<TestPlan>
{
    public override string Name => HostedScenario.ScenarioName;

    public override string Description => "scripted tests";

    public override IReadOnlyList<string> RequiredProbes => [];

    /// <summary>Returns true if it has kept a run busy until the token was cancelled.</summary>
    public Func<TestRun, ScenarioRequest, bool>? Spin { get; init; }

    public static RunResult WorldOf(TestRun run, TestRunResult tests) => TestResults.Judge(
        new RunResult
        {
            Seed = run.Seed,
            Hash = tests.Hash,
            Steps = 1,
            EventsFired = 0,
            VirtualTime = TimeSpan.Zero,
            Violation = null,
            Stopped = false,
            Faults = new Dictionary<string, long>(),
            Probes = new Dictionary<string, ProbeCount>(),
            Counters = new Dictionary<string, long>(),
            Checkpoints = [],
            Races = tests.World?.Races ?? [],
        },
        tests);

    public override ScenarioOutcome Run(ScenarioRequest request, TestPlan plan)
    {
        RunResult world = WorldOf(plan.Test, script(TestPlan.RunOf(plan)));
        return new(world with { Stopped = Spin?.Invoke(plan.Test, request) == true }, []);
    }

    protected override TestPlan Draw(PlanChoices choices, string profile) => new();
}
