using SimGraph.Cluster.Discovery;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Discovery;

/// <summary>One boot of a node, as recorded by the scenario. The views of other nodes are checked against it.</summary>
internal sealed class DiscoveryProcess(Machine machine, MemberRecord record)
{
    public Machine Machine => machine;

    public Incarnation Incarnation { get; } = machine.Process!;

    public TimeSpan StartedAt { get; } = machine.World.Now;

    public MemberRecord Record => record;

    /// <summary>The clock of each machine, by its index, when this process ended; null while it runs.</summary>
    public long[]? EndedAt { get; set; }
}
