using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Simulation.Testing;

/// <summary>A scenario that is a function of a test.</summary>
internal sealed class FunctionScenario(string name, Func<World, IPlatform, Task> play, NetworkOptions network) : IScenario
{
    public string Name => name;

    public string Description => "a function of a test";

    public IReadOnlyList<string> RequiredProbes => [];

    public ScenarioOutcome Run(ScenarioRequest request) =>
        new(new World(request.ToWorldOptions() with { Network = network }).Run(play), []);
}
