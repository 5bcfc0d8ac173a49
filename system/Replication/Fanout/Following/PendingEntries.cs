using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Buffers out-of-order entries, within limits, until the gap before them is filled. Not thread-safe.</summary>
internal sealed class PendingEntries(int entriesMax, long bytesMax)
{
    private readonly SortedDictionary<ulong, LogEntry> _entries = [];
    private long _bytes;

    /// <summary>Buffers an entry if there is room; a dropped entry is requested again later.</summary>
    public void Add(LogEntry entry)
    {
        if (_entries.Count < entriesMax && _bytes + entry.Payload.Length <= bytesMax && _entries.TryAdd(entry.Index, entry))
        {
            _bytes += entry.Payload.Length;
        }
    }

    /// <summary>Removes and returns the entry at an index, and discards earlier ones.</summary>
    public LogEntry? Take(ulong index)
    {
        while (_entries.Count > 0)
        {
            using SortedDictionary<ulong, LogEntry>.Enumerator first = _entries.GetEnumerator();
            first.MoveNext();
            LogEntry entry = first.Current.Value;
            if (entry.Index > index)
            {
                return null;
            }

            _entries.Remove(entry.Index);
            _bytes -= entry.Payload.Length;
            if (entry.Index == index)
            {
                return entry;
            }
        }

        return null;
    }
}
