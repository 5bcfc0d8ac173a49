using System.Reflection;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Testing.Discovery;

namespace SimGraph.Soak.UserScenarios;

/// <summary>The scenario that a test has passed to an entry point, under the name of that test.</summary>
internal class TestScenario : IScenario
{
    private readonly CollectedTest _test;
    private readonly Lock _gate = new();

    /// <summary>As discovery has collected it. It only describes the scenario, and never runs.</summary>
    private readonly IScenario _scenario;

    private PausedTest? _paused;

    private TestScenario(CollectedTest test, IScenario scenario) =>
        (_test, _scenario, Identity) = (test, scenario, ScenarioIdentity.Of(scenario));

    public string Name => _test.Name;

    public string Description =>
        _scenario.Description + (_test.Reservation is { } reason ? $"; runs only by name: {reason}" : string.Empty);

    public IReadOnlyList<string> RequiredProbes => _scenario.RequiredProbes;

    public long RunsForProbes => _scenario.RunsForProbes;

    public BuildIdentity Build => BuildIdentity.Of(AssemblyOf(this));

    public ScenarioIdentity Identity { get; }

    /// <summary>Whether a search of all scenarios leaves it out.</summary>
    public bool RunsOnlyByName => _test.Reservation is not null;

    public static TestScenario Of(CollectedTest test, IScenario scenario) =>
        scenario is IPlannedScenario planned ? new Planned(test, planned) : new TestScenario(test, scenario);

    /// <summary>The assembly that defines a scenario, or has its test.</summary>
    public static Assembly AssemblyOf(IScenario scenario) => ((scenario as TestScenario)?._test.Test.Class ?? scenario.GetType()).Assembly;

    /// <summary>Gives a recording that a test has made the name that its scenario has in the commands.</summary>
    /// <param name="recording">Any recording.</param>
    /// <param name="scenarios">The known scenarios.</param>
    /// <param name="wanted">The scenario that the user has named, if any.</param>
    /// <exception cref="UsageException">Several tests may have made the recording.</exception>
    public static RunArtifact Adopt(RunArtifact recording, IReadOnlyList<IScenario> scenarios, IScenario? wanted)
    {
        var recorded = ScenarioIdentity.Of(recording);
        TestScenario[] similar = [.. scenarios.OfType<TestScenario>().Where(test => test.Identity.Code == recorded.Code)];
        if (similar is [] || (wanted is null && scenarios.Any(one => one.Name == recording.Scenario)))
        {
            return recording;
        }

        // After an edit, the captured values may differ, and the method alone must identify the test.
        TestScenario[] same = Array.FindAll(similar, test => test.Identity == recorded);
        TestScenario[] candidates = wanted is not null ? Array.FindAll(similar, test => test == wanted) : same is [] ? similar : same;
        return candidates switch
        {
            [] => recording,
            [var only] => recording with { Scenario = only.Name },
            var several => throw new UsageException(
                $"say with --scenario NAME which test has made the recording: {string.Join(", ", several.Select(static one => one.Name))}"),
        };
    }

    /// <summary>Returns the scenario to run. The first call invokes the test, which then stays a <see cref="PausedTest"/>.</summary>
    /// <exception cref="UsageException">The test cannot be invoked.</exception>
    public IScenario Open()
    {
        lock (_gate)
        {
            return (_paused ??= new PausedTest(_test)).Scenario;
        }
    }

    /// <summary>Lets the test end, so that what it has set up does not affect another scenario.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _paused?.Dispose();
            _paused = null;
        }
    }

    public ScenarioOutcome Run(ScenarioRequest request) => Identified(Open().Run(request));

    // The identity lets the test accept the recording. A function adds its own.
    private ScenarioOutcome Identified(ScenarioOutcome outcome) => _scenario is FunctionScenario || outcome.Result.Violation is null
        ? outcome : outcome with { Options = Identity.AddTo(outcome.Options) };

    private sealed class Planned(CollectedTest test, IPlannedScenario planned) : TestScenario(test, planned), IShrinkingScenario
    {
        private IPlannedScenario Inner => (IPlannedScenario)Open();

        public Type PlanType => ((IPlannedScenario)_scenario).PlanType;

        public bool IsPlanRecorded => ((IPlannedScenario)_scenario).IsPlanRecorded;

        public object Plan(ScenarioRequest request) => Inner.Plan(request);

        public ScenarioOutcome Run(ScenarioRequest request, object plan) => Identified(Inner.Run(request, plan));

        public ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation) =>
            Inner is IShrinkingScenario own ? own.Shrink(loop, cancellation) : loop.Run(new PlanPasses(), cancellation);
    }
}
