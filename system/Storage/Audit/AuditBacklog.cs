using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Audit;

/// <summary>
/// The events that a failed log has accepted and not yet written, in order. What they describe has happened, so they are kept although
/// their callers have been told of the failure. Not thread-safe.
/// </summary>
internal sealed class AuditBacklog
{
    private const long BytesMax = 64L << 20;

    [LongLived(RetentionReason.Data)]
    private readonly Queue<PendingAudit> _events = [];

    private long _bytes;

    public int Count => _events.Count;

    /// <summary>The number of events that did not fit.</summary>
    public long Dropped { get; private set; }

    /// <summary>Ignores a rotation, because a log continues in a new file after a failure anyway.</summary>
    public void Add(PendingAudit pending)
    {
        if (_bytes + pending.Bytes > BytesMax)
        {
            Dropped++;
        }
        else if (pending.Body is not null)
        {
            _events.Enqueue(pending);
            _bytes += pending.Bytes;
        }
    }

    /// <summary>Fills the empty <paramref name="target"/> with the oldest events, up to the byte limit but at least one.</summary>
    public void CopyOldestTo(List<PendingAudit> target, long bytesMax)
    {
        long bytes = 0;
        foreach (PendingAudit pending in _events)
        {
            bytes += pending.Bytes;
            if (target.Count > 0 && bytes > bytesMax)
            {
                return;
            }

            target.Add(pending);
        }
    }

    public void RemoveOldest(int count)
    {
        for (int i = 0; i < count; i++)
        {
            _bytes -= _events.Dequeue().Bytes;
        }
    }
}
