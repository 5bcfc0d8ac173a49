using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Nightly.Variants;

/// <summary>A scenario that differs from another one only in how it runs.</summary>
internal abstract class ScenarioDecorator<T>(T inner) : IScenario, IProtocolSource
    where T : IScenario
{
    public string Name => inner.Name;

    public string Description => inner.Description;

    public IReadOnlyList<string> RequiredProbes => inner.RequiredProbes;

    public long RunsForProbes => inner.RunsForProbes;

    public BuildIdentity Build => inner.Build;

    public IReadOnlyList<IProtocol> Protocols => IProtocolSource.Of(inner);

    protected T Inner => inner;

    public abstract ScenarioOutcome Run(ScenarioRequest request);
}
