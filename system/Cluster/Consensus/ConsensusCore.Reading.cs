using SimGraph.Storage.Log;

namespace SimGraph.Cluster.Consensus;

/// <content>Log access for readers that do not take part in consensus.</content>
public sealed partial class ConsensusCore
{
    /// <summary>Term of a committed entry, if the log holds it or starts right after it.</summary>
    public bool TryGetCommittedTerm(ulong index, out ulong term)
    {
        term = 0;
        return index <= CommitIndex && _log.TryGetTerm(index, out term);
    }

    /// <summary>
    /// Committed entries from an index on, within the limits, but at least one if any exists. Empty if that index has been compacted.
    /// </summary>
    public IReadOnlyList<LogEntry> ReadCommitted(ulong from, ulong to, int entriesMax, long bytesMax)
    {
        ulong last = Math.Min(to, CommitIndex);
        if (from <= _log.Start.Index || from > last)
        {
            return [];
        }

        return _log.Slice(from, (int)Math.Min((ulong)entriesMax, last - from + 1), bytesMax);
    }

    /// <summary>Entries after a position, committed or not, within the limits. Empty if the log does not hold that position.</summary>
    public IReadOnlyList<LogEntry> ReadAfter(LogPosition previous, int entriesMax, long bytesMax) =>
        _log.Holds(previous) ? _log.Slice(previous.Index + 1, entriesMax, bytesMax) : [];
}
