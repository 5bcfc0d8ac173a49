// Carries applied entries from a node to the publishing task. Applying never waits: an entry that does not fit is not published, and
// subscribers detect the gap by its index. Beats use the same queue, so that they never overtake entries.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Applied entries that wait to be published, in order. Thread-safe, one reader.</summary>
internal sealed class PublishFeed(
    int entriesMax, IProbes probes, long bytesMax = PublishFeed.DefaultBytesMax, long entryBytesMax = long.MaxValue)
{
    /// <summary>Entries may be large, so the queue is bounded by bytes as well as by count.</summary>
    public const long DefaultBytesMax = 64L * 1024 * 1024;

    private readonly object _gate = new();
    private readonly RecentDigests _recent = new();
    private readonly Mailbox<FeedItem> _items = new(entriesMax, bytesMax, static item => item.Entry?.Payload.Length ?? 0);
    private LogPosition _last;
    private long _overruns;

    /// <summary>The last entry that was applied.</summary>
    public LogPosition Last
    {
        get
        {
            lock (_gate)
            {
                return _last;
            }
        }
    }

    /// <summary>Number of entries dropped because the queue was full.</summary>
    public long Overruns => Interlocked.Read(ref _overruns);

    /// <summary>The entries for replicas that receive a state.</summary>
    public TransferBacklog Backlog { get; } = new(bytesMax);

    public void Add(LogEntry entry, UInt128? digest = null)
    {
        Backlog.Add(entry, Recall(entry.Index - 1));
        var position = new LogPosition(entry.Index, entry.Term);
        LogEntry? published = entry.Payload.Length <= entryBytesMax ? entry : null;
        if (!_items.TryPost(new FeedItem(published, position)) && !_items.IsClosed)
        {
            Interlocked.Increment(ref _overruns);
            probes.Reachable("fanout.publisher-overrun");
        }

        // Update the position after queueing the entry, so that no beat announces an entry that is queued after the beat.
        JumpTo(position, digest);
    }

    /// <summary>Sets the last applied position without publishing the entries before it.</summary>
    public void JumpTo(LogPosition position, UInt128? digest)
    {
        lock (_gate)
        {
            _last = position;
            _recent.Add(position, digest);
        }
    }

    /// <inheritdoc cref="RecentDigests.Recall"/>
    public HistoryPosition Recall(ulong index)
    {
        lock (_gate)
        {
            return _recent.Recall(index);
        }
    }

    /// <summary>Queues a beat. If the queue is full, the beat is not needed, because entries are being sent.</summary>
    public void AddBeat() => _items.TryPost(new FeedItem(null, Last));

    /// <summary>Waits for the next item; false when closed and empty.</summary>
    public Task<bool> WaitAsync(CancellationToken cancellationToken) => _items.WaitToReceiveAsync(cancellationToken);

    public bool TryTake(out FeedItem item) => _items.TryReceive(out item);

    public void Close() => _items.Close();
}
