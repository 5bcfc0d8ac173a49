using SimGraph.Replication.Peers;

namespace SimGraph.Replication.Node;

/// <summary>A query that waits until it may be answered.</summary>
/// <param name="Client">The client to reply to.</param>
/// <param name="RequestId">The client's request number.</param>
/// <param name="Query">The encoded query for the state machine.</param>
/// <param name="Prepared">The answer, if it does not come from the state machine.</param>
internal readonly record struct PendingRead(ClientLink Client, ulong RequestId, ReadOnlyMemory<byte> Query, PreparedAnswer? Prepared)
{
    /// <summary>The read index, once it is confirmed.</summary>
    public ulong Index { get; init; }
}
