namespace SimGraph.Storage.Log;

/// <summary>A request that a caller waits for: a batch to make durable or, without a batch, a prefix to truncate.</summary>
internal sealed class PendingAppend
{
    private readonly TaskCompletionSource<ulong> _done = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private LogEntry? _entry;

    public PendingAppend(LogBatch batch, int bytes)
    {
        Batch = batch;
        Bytes = bytes;
    }

    public PendingAppend(ulong truncateUpTo) => TruncateUpTo = truncateUpTo;

    /// <summary>Appends an entry that is assigned the next index when it is accepted.</summary>
    public PendingAppend(LogEntry entry)
    {
        _entry = entry;
        Bytes = RecordHeader.Bytes + entry.Payload.Length;
    }

    /// <summary>Null for a truncation, and for an entry that has no index yet.</summary>
    public LogBatch? Batch { get; private set; }

    /// <summary>Upper bound on the encoded size.</summary>
    public int Bytes { get; }

    /// <summary>Segments that hold no entry after this index may be deleted.</summary>
    public ulong TruncateUpTo { get; }

    /// <summary>The effect of the batch's start; set when the batch is accepted.</summary>
    public StartEffect StartEffect { get; set; }

    /// <summary>Completes when the request succeeds or fails.</summary>
    /// <value>A task whose result is the index of the batch's last entry, or 0 if it has none.</value>
    public Task<ulong> Completion => _done.Task;

    /// <summary>Assigns the index to an entry that does not have one yet.</summary>
    public void TakeIndex(ulong index)
    {
        if (_entry is { } entry)
        {
            Batch = new LogBatch { Entries = [entry with { Index = index }] };
            _entry = null;
        }
    }

    public void Succeed() => _done.TrySetResult(Batch is { Entries: { Count: > 0 } entries } ? entries[^1].Index : 0);

    public void Fail(Exception exception) => _done.TrySetException(exception);

    public void Cancel(CancellationToken cancellationToken) => _done.TrySetCanceled(cancellationToken);
}
