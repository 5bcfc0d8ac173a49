using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus.Search.Closure;

internal enum ClosureInputKind
{
    Crash,
    Timeout,
    Heartbeat,
    Write,
    Compact,
    SnapshotDelivered,
    SnapshotFailed,
    Unreachable,
    Read,
    Receive,

    /// <summary>Begins a turn that ends with <see cref="TurnEnd.Crash"/>. The core sees nothing of it.</summary>
    BeginLostTurn,
}

/// <summary>Something that happens to one node.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Number">For a report, the id of the follower; for a read, the committed index, if that is known.</param>
/// <param name="Message">The message that the node receives.</param>
internal sealed record Input(ClosureInputKind Kind, int Number = 0, ConsensusMessage? Message = null);
