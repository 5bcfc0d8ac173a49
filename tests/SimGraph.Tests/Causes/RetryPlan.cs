using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Tests.Causes;

/// <summary>The rates of network faults, and a script that the run never reaches.</summary>
public sealed record RetryPlan
{
    public NetworkFaultOptions Network { get; init; } = NetworkFaultOptions.None;

    public IReadOnlyList<MachineFault> Script { get; init; } = [];
}
