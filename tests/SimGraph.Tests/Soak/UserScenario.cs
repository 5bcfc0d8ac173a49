using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;

namespace SimGraph.Tests.Soak;

/// <summary>The base class of the scenarios that <see cref="UserAssembly"/> emits. Every run fails.</summary>
public abstract class UserScenario : IScenario
{
    private readonly ExplorationScenario _failing = ExplorationScenario.Failing(ViolationClass.Safety);

    public string Name => "mine";

    public string Description => $"for tests: {GetType().Name}";

    public IReadOnlyList<string> RequiredProbes => [];

    public ScenarioOutcome Run(ScenarioRequest request) => _failing.Run(request);
}
