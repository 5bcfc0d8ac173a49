using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;

namespace SimGraph.Replication;

/// <summary>
/// The digests of the states after the last entries that this process has applied. Only a digest shows that a consumer of the log has
/// this history, because data folders that were rolled back reuse indexes and terms. Not thread-safe.
/// </summary>
[LongLived(RetentionReason.Data)]
internal sealed class RecentDigests
{
    /// <summary>Several times the entries that a log has by default.</summary>
    public const int EntriesMax = 64 * 1024;

    private readonly List<(ulong Term, UInt128? Digest)> _ring = [];
    private ulong _first;
    private ulong _last;

    /// <summary>Records the newest state. If it does not follow the one before, as after a snapshot, all others are forgotten.</summary>
    public void Add(LogPosition position, UInt128? digest)
    {
        if (_ring.Count == 0 || position.Index != _last + 1)
        {
            _ring.Clear();
            _first = position.Index;
        }

        _last = position.Index;
        if (_ring.Count < EntriesMax)
        {
            _ring.Add(default);
        }

        _ring[SlotOf(_last)] = (position.Term, digest);
    }

    /// <summary>The term and the digest at an index, if they are known; otherwise those of the newest state.</summary>
    public HistoryPosition Recall(ulong index)
    {
        if (_ring.Count == 0)
        {
            return default;
        }

        ulong known = index <= _last && _last - index < (ulong)_ring.Count ? index : _last;
        (ulong term, UInt128? digest) = _ring[SlotOf(known)];
        return new HistoryPosition(Cluster: null, new LogPosition(known, term), digest);
    }

    private int SlotOf(ulong index) => (int)((index - _first) % EntriesMax);
}
