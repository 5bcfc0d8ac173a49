using System.Runtime.CompilerServices;
using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

/// <summary>The private parts of a core that tell the checks when it makes a decision. A Ready shows the decision only later.</summary>
internal static class CoreInternals
{
    /// <summary>The messages for the next Ready.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_outbox")]
    public static extern ref List<ConsensusMessage> Outbox(ConsensusCore core);

    /// <summary>The number of ticks since the core started.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_now")]
    public static extern ref ulong Ticks(ConsensusCore core);
}
