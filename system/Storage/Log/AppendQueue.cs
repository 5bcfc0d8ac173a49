// The bounded queue between the callers and the flusher. It is FIFO, including callers that wait for room, so the log is in call order. A
// batch is validated against the shape of the log when it is accepted; an accepted batch is written unless the log is poisoned.
//
// Concurrency model: any number of callers, one reader. There is one lock; completions and signals are set outside it. A caller waits for
// room only while the queue holds accepted appends, and the reader sleeps only while it holds none, so the reader never sleeps while a
// caller waits.

using System.Runtime.CompilerServices;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Pooling;
using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Log;

/// <summary>Queues appends for the flusher. Thread-safe.</summary>
internal sealed class AppendQueue(WriteAheadLogOptions options, LogShape shape)
{
    private readonly object _gate = new();
    private readonly AsyncSignal _work = new();
    private readonly Queue<PendingAppend> _accepted = new();
    private readonly LinkedList<PendingAppend> _waiting = new();
    private long _acceptedBytes;
    private bool _closed;
    private bool _isWoken;
    private Exception? _cause;

    /// <summary>Number of appends that are accepted but not yet taken.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _accepted.Count;
            }
        }
    }

    /// <summary>
    /// Accepts an append, waiting for room if necessary; the task completes when the append is done. Cancellation interrupts only the wait
    /// for room.
    /// </summary>
    public Task<ulong> PostAsync(PendingAppend append, CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("room in a log", cancellationToken);
        if (cancellationToken.IsCancellationRequested)
        {
            return Task.FromCanceled<ulong>(cancellationToken);
        }

        LinkedListNode<PendingAppend>? turn = null;
        Exception? refusal = null;
        bool wake = false;
        lock (_gate)
        {
            if (_closed)
            {
                refusal = NewClosedException();
            }
            else if (HasRoomFor(append) && _waiting.Count == 0)
            {
                refusal = TryAccept(append);
                wake = _accepted.Count == 1;
            }
            else
            {
                turn = _waiting.AddLast(append);
            }
        }

        if (wake)
        {
            _work.Set();
        }

        return refusal is not null ? Task.FromException<ulong>(refusal)
            : turn is null ? append.Completion
            : WaitForRoomAsync(turn, cancellationToken);
    }

    /// <summary>
    /// Waits until an append is accepted, then moves at most <paramref name="countMax"/> appends into the empty <paramref name="target"/>.
    /// After <see cref="Wake"/>, it does not wait. Returns false when the queue is closed and empty. One caller at a time.
    /// </summary>
    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    public async ValueTask<bool> TakeAsync(List<PendingAppend> target, int countMax)
    {
        while (true)
        {
            List<(PendingAppend Append, Exception Reason)>? refused = null;
            bool closed;
            bool isWoken;
            lock (_gate)
            {
                while (target.Count < countMax && _accepted.TryDequeue(out PendingAppend? append))
                {
                    _acceptedBytes -= append.Bytes;
                    target.Add(append);
                }

                while (_waiting.First is { } first && HasRoomFor(first.Value))
                {
                    _waiting.RemoveFirst();
                    if (TryAccept(first.Value) is { } reason)
                    {
                        (refused ??= []).Add((first.Value, reason));
                    }
                }

                closed = _closed;
                (isWoken, _isWoken) = (_isWoken, false);
            }

            for (int i = 0; i < (refused?.Count ?? 0); i++)
            {
                refused![i].Append.Fail(refused[i].Reason);
            }

            if (target.Count > 0 || closed || isWoken)
            {
                return target.Count > 0 || !closed;
            }

            await _work.WaitAsync(Uninterrupted.Token);
        }
    }

    /// <summary>Gives the reader a turn, even if there are no appends.</summary>
    public void Wake()
    {
        lock (_gate)
        {
            _isWoken = true;
        }

        _work.Set();
    }

    /// <summary>Refuses new appends and those that wait for room; accepted appends can still be taken. Idempotent.</summary>
    public void Close()
    {
        PendingAppend[] waiting;
        lock (_gate)
        {
            _closed = true;
            waiting = [.. _waiting];
            _waiting.Clear();
        }

        FailAll(waiting);
        _work.Set();
    }

    /// <summary>Fails all accepted, waiting and future appends.</summary>
    public void Poison(Exception cause)
    {
        PendingAppend[] lost;
        lock (_gate)
        {
            _closed = true;
            _cause ??= cause;
            lost = [.. _accepted, .. _waiting];
            _accepted.Clear();
            _waiting.Clear();
        }

        FailAll(lost);
        _work.Set();
    }

    /// <summary>Creates the exception that explains why appends are refused: the log is poisoned or stopped.</summary>
    public Exception NewClosedException()
    {
        Exception? cause = Volatile.Read(ref _cause);
        return cause is null
            ? new LogClosedException(options.Directory)
            : new WriteAheadLogException(
                $"the write-ahead log in '{options.Directory}' failed ({cause.Message}); what is durable is unknown: stop the process and "
                    + "start it again",
                cause);
    }

    private void FailAll(PendingAppend[] appends)
    {
        foreach (PendingAppend append in appends)
        {
            append.Fail(NewClosedException());
        }
    }

    // An append that exceeds the queue's capacity is accepted when the queue is empty.
    private bool HasRoomFor(PendingAppend append) =>
        _accepted.Count == 0 || (_accepted.Count < options.QueueLengthMax && _acceptedBytes + append.Bytes <= options.QueueBytesMax);

    private ArgumentException? TryAccept(PendingAppend append)
    {
        append.TakeIndex(shape.Last + 1);
        if (append.Batch is { } batch)
        {
            if (shape.Refusal(batch, out StartEffect effect) is { } refusal)
            {
                return new ArgumentException($"the batch cannot follow the log in '{options.Directory}': {refusal}");
            }

            shape.Apply(batch, effect);
            append.StartEffect = effect;
        }

        _acceptedBytes += append.Bytes;
        _accepted.Enqueue(append);
        return null;
    }

    private async Task<ulong> WaitForRoomAsync(LinkedListNode<PendingAppend> turn, CancellationToken cancellationToken)
    {
        using TokenSubscription subscription = cancellationToken.Subscribe(
            (state, token) => Abandon((LinkedListNode<PendingAppend>)state!, token), turn);
        return await turn.Value.Completion;
    }

    private void Abandon(LinkedListNode<PendingAppend> turn, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (turn.List is null)
            {
                return;
            }

            _waiting.Remove(turn);
        }

        turn.Value.Cancel(cancellationToken);
    }
}
