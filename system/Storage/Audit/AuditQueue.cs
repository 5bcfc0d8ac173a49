using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;

namespace SimGraph.Storage.Audit;

/// <summary>The bounded queue between the callers and the writer. Remembers why the log has failed. Thread-safe.</summary>
internal sealed class AuditQueue(AuditOptions options)
{
    private readonly Mailbox<PendingAudit> _mailbox = new(options.QueueLengthMax);
    private Exception? _cause;
    private PendingAudit? _held;

    /// <summary>Why the log cannot write; null while it can. Only the writer sets this.</summary>
    public Exception? Failure
    {
        get => Volatile.Read(ref _cause);
        set => Volatile.Write(ref _cause, value);
    }

    /// <summary>Waits for room, then for the writer. Cancellation ends only the wait for room.</summary>
    public async Task<AuditPosition> PostAsync(PendingAudit pending, CancellationToken cancellationToken) =>
        await _mailbox.PostAsync(pending, cancellationToken) ? await pending.Completion : throw NewClosedException();

    /// <summary>
    /// Waits until a request is accepted, then fills the empty <paramref name="target"/> with either events up to the byte limit (at least
    /// one) or one rotation. Returns false when the queue is closed and empty. Only the writer calls this.
    /// </summary>
    public async Task<bool> TakeAsync(List<PendingAudit> target, long bytesMax)
    {
        if (_held is null && !await _mailbox.WaitToReceiveAsync(Uninterrupted.Token))
        {
            return false;
        }

        long bytes = 0;
        while (_held is not null || _mailbox.TryReceive(out _held))
        {
            bytes += _held.Bytes;
            if (target.Count > 0 && (bytes > bytesMax || _held.Body is null || target[0].Body is null))
            {
                break;
            }

            target.Add(_held);
            _held = null;
        }

        return true;
    }

    /// <summary>Refuses new requests; accepted ones can still be taken. Idempotent.</summary>
    public void Close() => _mailbox.Close();

    /// <summary>Takes all accepted requests. Only the writer calls this.</summary>
    public void Divert(Action<PendingAudit> receive)
    {
        while (_held is not null || _mailbox.TryReceive(out _held))
        {
            receive(_held);
            _held = null;
        }
    }

    /// <summary>Takes each request as it arrives, for some time. Returns false as soon as the queue is closed and empty.</summary>
    public async Task<bool> DivertAsync(Action<PendingAudit> receive, TimeProvider clock, TimeSpan time)
    {
        using Deadline deadline = Deadline.After(clock, time, Uninterrupted.Token);
        try
        {
            do
            {
                Divert(receive);
            }
            while (await _mailbox.WaitToReceiveAsync(deadline.Token));

            return false;
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            return true;
        }
    }

    /// <summary>Creates the exception that explains why a request does not succeed: the log has failed or is stopped.</summary>
    public Exception NewClosedException() => Failure is { } cause
        ? new AuditException($"the audit log in '{options.Directory}' has failed ({cause.Message}); the event may be written later", cause)
        : new AuditClosedException(options.Directory);
}
