using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Tests.Testing;

/// <summary>Requires a probe that is never hit.</summary>
internal sealed class UnprovenScenario : IScenario
{
    public string Name => "unproven";

    public string Description => "for tests: does nothing";

    public IReadOnlyList<string> RequiredProbes => ["never.hit"];

    public ScenarioOutcome Run(ScenarioRequest request) => new(new World(request.ToWorldOptions()).Run((_, _) => Task.CompletedTask), []);
}
