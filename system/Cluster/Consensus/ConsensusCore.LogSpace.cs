// The log is held in memory, so its size is bounded on every member. A leader refuses proposals that do not fit. A follower silently drops
// entries that do not fit, and the leader resends them after a heartbeat. In both cases the core signals its owner to make the state
// durable and compact the log, which needs no other member.

namespace SimGraph.Cluster.Consensus;

public sealed partial class ConsensusCore
{
    private bool _lacksRoom;

    /// <summary>Memory used by the log entries.</summary>
    public long LogBytes => _log.Bytes;

    /// <summary>True from an entry that did not fit until the log is compacted.</summary>
    public bool IsLogFull => _lacksRoom;

    /// <summary>
    /// True when the owner should soon make its state durable and compact the log up to it: the log is half full, or an entry did not fit.
    /// </summary>
    public bool IsLogCrowded => _lacksRoom || _log.Bytes > _options.LogBytesMax / 2;

    /// <summary>
    /// Uncommitted entries cannot be compacted. If the log holds only those, one more entry always fits, because the other members may need
    /// it to commit anything.
    /// </summary>
    private bool HasRoomFor(int payloadBytes)
    {
        bool fits = _log.Start.Index == CommitIndex || _log.Bytes + payloadBytes + ConsensusLog.EntryOverheadBytes <= _options.LogBytesMax;
        _lacksRoom |= !fits;
        return fits;
    }
}
