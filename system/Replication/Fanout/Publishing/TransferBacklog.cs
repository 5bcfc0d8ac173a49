// The node may compact its log several times during a slow state transfer. The replica would then need another state, for as long as
// clients write. So the publisher keeps the entries after a state itself, and a read replica never holds back the node's log.

using SimGraph.Replication.Fanout.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>The entries that were applied since a state transfer began, or the newest of them that fit. Thread-safe.</summary>
internal sealed class TransferBacklog(long bytesMax)
{
    /// <summary>An estimate of the memory that an entry takes besides its payload.</summary>
    public const int EntryOverheadBytes = 128;

    private readonly object _gate = new();
    private Dictionary<ulong, (LogEntry Entry, HistoryPosition Before)>? _entries;
    private ulong _first;
    private long _bytes;

    /// <summary>Keeps the entries that are added from now on. Idempotent.</summary>
    public void Begin()
    {
        lock (_gate)
        {
            _entries ??= [];
        }
    }

    /// <summary>Drops all entries, and keeps no further ones.</summary>
    public void End()
    {
        lock (_gate)
        {
            _entries = null;
            _bytes = 0;
        }
    }

    /// <summary>The state before an entry; the default value if that entry is not kept.</summary>
    public HistoryPosition Before(ulong index)
    {
        lock (_gate)
        {
            return _entries?.GetValueOrDefault(index).Before ?? default;
        }
    }

    public void Add(LogEntry entry, HistoryPosition before = default)
    {
        lock (_gate)
        {
            if (_entries is null)
            {
                return;
            }

            // The indexes jump when the node installs a snapshot.
            if (entry.Index != _first + (ulong)_entries.Count)
            {
                _entries.Clear();
                _first = entry.Index;
                _bytes = 0;
            }

            _entries.Add(entry.Index, (entry, before));
            _bytes += SizeOf(entry);
            while (_bytes > bytesMax)
            {
                _bytes -= SizeOf(_entries[_first].Entry);
                _entries.Remove(_first++);
            }
        }
    }

    /// <summary>Returns consecutive entries for one response; none if the first is not kept. One entry always fits.</summary>
    public List<LogEntry> Read(ulong from, int payloadBytesMax)
    {
        var found = new List<LogEntry>();
        long bytes = 0;
        lock (_gate)
        {
            for (ulong index = from; found.Count < EntriesMessage.EntriesMax && _entries?.ContainsKey(index) == true; index++)
            {
                LogEntry entry = _entries[index].Entry;
                bytes += entry.Payload.Length;
                if (found.Count > 0 && bytes > payloadBytesMax)
                {
                    break;
                }

                found.Add(entry);
            }
        }

        return found;
    }

    private static long SizeOf(LogEntry entry) => entry.Payload.Length + EntryOverheadBytes;
}
