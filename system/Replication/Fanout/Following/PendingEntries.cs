using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Buffers out-of-order entries, within limits, until the gap before them is filled. Not thread-safe.</summary>
internal sealed class PendingEntries(int entriesMax, long bytesMax)
{
    private readonly SortedDictionary<ulong, (int Publisher, LogEntry Entry)> _entries = [];
    private long _bytes;

    /// <summary>Buffers an entry if there is room; a dropped entry is requested again later.</summary>
    public void Add(int publisher, LogEntry entry)
    {
        bool hasRoom = _entries.Count < entriesMax && _bytes + entry.Payload.Length <= bytesMax;
        if (hasRoom && _entries.TryAdd(entry.Index, (publisher, entry)))
        {
            _bytes += entry.Payload.Length;
        }
    }

    public void Clear()
    {
        _entries.Clear();
        _bytes = 0;
    }

    /// <summary>Removes and returns the entry at an index, and discards earlier ones.</summary>
    public (int Publisher, LogEntry Entry)? Take(ulong index)
    {
        while (_entries.Count > 0)
        {
            (int publisher, LogEntry entry) = _entries.First().Value;
            if (entry.Index > index)
            {
                return null;
            }

            _entries.Remove(entry.Index);
            _bytes -= entry.Payload.Length;
            if (entry.Index == index)
            {
                return (publisher, entry);
            }
        }

        return null;
    }
}
