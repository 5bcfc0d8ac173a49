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
    private readonly IScenario _scenario;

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

        TestScenario[] same = Array.FindAll(similar, test => wanted is null ? test.Identity == recorded : test == wanted);
        return (same is [] && wanted is null ? similar : same) switch
        {
            [] => recording,
            [var only] => recording with { Scenario = only.Name },
            var several => throw new UsageException(
                $"say with --scenario NAME which test has made the recording: {string.Join(", ", several.Select(static one => one.Name))}"),
        };
    }

    public ScenarioOutcome Run(ScenarioRequest request) => Identified(_scenario.Run(request));

    // The identity lets the test accept the recording. A function adds its own.
    private ScenarioOutcome Identified(ScenarioOutcome outcome) => _scenario is FunctionScenario || outcome.Result.Violation is null
        ? outcome : outcome with { Options = Identity.AddTo(outcome.Options) };

    private sealed class Planned(CollectedTest test, IPlannedScenario planned) : TestScenario(test, planned), IShrinkingScenario
    {
        private IPlannedScenario Inner => (IPlannedScenario)_scenario;

        public Type PlanType => Inner.PlanType;

        public bool IsPlanRecorded => Inner.IsPlanRecorded;

        public object Plan(ScenarioRequest request) => Inner.Plan(request);

        public ScenarioOutcome Run(ScenarioRequest request, object plan) => Identified(Inner.Run(request, plan));

        public ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation) =>
            Inner is IShrinkingScenario own ? own.Shrink(loop, cancellation) : loop.Run(new PlanPasses(), cancellation);
    }
}
