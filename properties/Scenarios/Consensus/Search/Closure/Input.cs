using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus.Search.Closure;

internal enum InputKind
{
    Crash,
    Timeout,
    Heartbeat,
    Write,
    Compact,
    SnapshotDelivered,
    SnapshotFailed,
    Read,
    Receive,
}

/// <summary>Something that happens to one node.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Number">For the report of a snapshot, the id of the follower; for a read, the committed index when it begins.</param>
/// <param name="Message">The message that the node receives.</param>
internal sealed record Input(InputKind Kind, int Number = 0, ConsensusMessage? Message = null);
