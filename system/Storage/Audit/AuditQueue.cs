// A deferred event does not wake the writer. It joins the next batch, so under load it costs no flush of its own.

using System.Diagnostics.CodeAnalysis;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;

namespace SimGraph.Storage.Audit;

/// <summary>The bounded queue between the callers and the writer. Remembers why the log has failed. Thread-safe.</summary>
internal sealed class AuditQueue(AuditOptions options)
{
    private static readonly TimeSpan DeferralMax = TimeSpan.FromMilliseconds(200);

    // A null only wakes the writer.
    private readonly Mailbox<PendingAudit?> _mailbox = new(options.QueueLengthMax);
    private readonly object _gate = new();
    private readonly AsyncSignal _hasDeferred = new();

    [LongLived(RetentionReason.Data)]
    private readonly Queue<PendingAudit> _deferred = [];

    private Task _lastDeferred = Task.CompletedTask;
    private bool _isClosed;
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

    /// <summary>Accepts an event for the next batch, unless the queue is closed.</summary>
    public void Defer(PendingAudit pending)
    {
        lock (_gate)
        {
            if (_isClosed)
            {
                return;
            }

            _deferred.Enqueue(pending);
            _lastDeferred = pending.Completion;
        }

        _hasDeferred.Set();
    }

    /// <summary>Wakes the writer for the deferred events. The task completes when it has written them, or has failed.</summary>
    public Task FlushDeferredAsync()
    {
        Task last;
        lock (_gate)
        {
            last = _lastDeferred;
        }

        if (!last.IsCompleted)
        {
            // If the mailbox is full or closed, the writer is awake anyway.
            _mailbox.TryPost(null);
        }

        return last;
    }

    /// <summary>Keeps deferred events from waiting long on an idle log. Runs until it is cancelled.</summary>
    public async Task LimitDeferralAsync(TimeProvider clock, CancellationToken stopping)
    {
        while (await _hasDeferred.TryWaitAsync(stopping) && await clock.TryDelayAsync(DeferralMax, stopping))
        {
            await FlushDeferredAsync();
        }
    }

    /// <summary>Waits until a request is accepted, or the queue is closed. Returns true if neither happens within the time.</summary>
    public async Task<bool> StaysIdleAsync(TimeProvider clock, TimeSpan time)
    {
        using var deadline = Deadline.After(clock, time, Uninterrupted.Token);
        try
        {
            await HoldNextAsync(deadline.Token);
            return false;
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            return true;
        }
    }

    /// <summary>
    /// Waits until a request is accepted, then fills the empty <paramref name="target"/> with either events up to the byte limit (at least
    /// one) or one rotation. Returns false when the queue is closed and empty. Only the writer calls this.
    /// </summary>
    public async Task<bool> TakeAsync(List<PendingAudit> target, long bytesMax)
    {
        if (!await HoldNextAsync(Uninterrupted.Token))
        {
            return false;
        }

        long bytes = 0;
        while (TryHoldNext())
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
    public void Close()
    {
        lock (_gate)
        {
            _isClosed = true;
        }

        _mailbox.Close();
    }

    /// <summary>Takes all accepted requests. Only the writer calls this.</summary>
    public void Divert(Action<PendingAudit> receive)
    {
        while (TryHoldNext())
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

            Divert(receive);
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

    /// <summary>Returns false when the queue is closed and empty.</summary>
    private async ValueTask<bool> HoldNextAsync(CancellationToken cancellationToken)
    {
        while (_held is null)
        {
            bool isOpen = await _mailbox.WaitToReceiveAsync(cancellationToken);
            if (!TryHoldNext() && !isOpen)
            {
                return false;
            }
        }

        return true;
    }

    [MemberNotNullWhen(true, nameof(_held))]
    private bool TryHoldNext()
    {
        while (_held is null)
        {
            lock (_gate)
            {
                _deferred.TryDequeue(out _held);
            }

            if (_held is null && !_mailbox.TryReceive(out _held))
            {
                return false;
            }
        }

        return true;
    }
}
