using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Simulation.Testing;

/// <summary>Wraps a test's function as a scenario.</summary>
internal sealed class FunctionScenario(string name, Func<World, IPlatform, Task> play, NetworkOptions network) : IScenario
{
    public string Name => name;

    public string Description => "a test function";

    public IReadOnlyList<string> RequiredProbes => [];

    public ScenarioOutcome Run(ScenarioRequest request) =>
        new(new World(request.ToWorldOptions() with { Network = network }).Run(play), []);
}
