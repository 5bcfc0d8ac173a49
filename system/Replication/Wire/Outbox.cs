// The encoded frames queued for one connection, in two buffers. Producers fill one while the other is being sent, so everything that
// arrives during a write goes out with the next one.
//
// Concurrency model: any task may add frames; one task, the sender, takes, sends and waits. A taken buffer belongs to the taker until its
// next take. While the sender waits, it may lend its connection: the task that adds a frame then writes it, which is faster than waking the
// sender. A write that does not complete synchronously is handed back to the sender, with the connection.

using SimGraph.Runtime.Concurrency;

namespace SimGraph.Replication.Wire;

/// <summary>A bounded queue of encoded frames. Thread-safe, with one consumer.</summary>
internal sealed class Outbox
{
    private readonly object _gate = new();
    private readonly AsyncSignal _ready = new();
    private readonly int _bytesMax;
    private readonly BufferLease? _memory;
    private ILentConnection? _lent;
    private ValueTask? _unfinished;
    private bool _isInUse;
    private bool _isWanted;
    private volatile bool _expectsMore;
    private FrameWriter _filling = new();
    private FrameWriter _sending = new();
    private bool _closed;

    /// <param name="bytesMax">Maximum queued bytes; one frame always fits into an empty outbox.</param>
    /// <param name="memory">Is charged for frames until they are written, and needs <see cref="SendAllAsync"/> as the sender.</param>
    public Outbox(int bytesMax, BufferLease? memory = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bytesMax, 1);
        _bytesMax = bytesMax;
        _memory = memory;
    }

    /// <summary>Queued bytes, excluding those being sent.</summary>
    public int QueuedBytes
    {
        get
        {
            lock (_gate)
            {
                return _filling.Length;
            }
        }
    }

    public bool IsClosed
    {
        get
        {
            lock (_gate)
            {
                return _closed;
            }
        }
    }

    /// <summary>Encodes and queues one frame. False if the outbox is full or closed.</summary>
    /// <param name="payload">The frame.</param>
    /// <param name="expectsMore">Leaves the write to the sender, so that the frames added before it runs are sent together.</param>
    public bool TryAdd<TPayload>(in TPayload payload, bool expectsMore = false)
        where TPayload : struct, IFramePayload
    {
        bool mayWrite;
        bool mustWake;
        lock (_gate)
        {
            int queued = _filling.Length;
            long total = (long)queued + payload.Length + FrameFormat.Overhead;
            if (_closed || (queued > 0 && total > _bytesMax) || !TryReserve(queued, total))
            {
                return false;
            }

            _filling.Write(payload);
            mayWrite = _lent is not null && !_isInUse && !expectsMore;
            mustWake = queued == 0 && (_lent is null || !_isInUse);
            _expectsMore = expectsMore;
            _isInUse |= mayWrite;
        }

        if (mayWrite)
        {
            WriteAll();
        }
        else if (mustWake)
        {
            _ready.Set();
        }

        return true;
    }

    /// <summary>Takes all queued frames; null if there are none.</summary>
    public FrameWriter? Take()
    {
        lock (_gate)
        {
            if (_filling.Length == 0)
            {
                return null;
            }

            Swap();
            return _sending;
        }
    }

    /// <summary>Waits until there may be frames to take, or <see cref="Wake"/> or <see cref="Close"/> is called.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _ready.WaitAsync(cancellationToken);

    /// <summary>Waits for frames, a wake or a close. Returns false if the token was cancelled.</summary>
    public Task<bool> TryWaitAsync(CancellationToken cancellationToken) => _ready.TryWaitAsync(cancellationToken);

    /// <summary>Waits for frames, a wake or a close, and lends the connection in the meantime. Returns false if cancelled.</summary>
    /// <param name="connection">Its writes must be cancelled by the same token.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="Exception">A write failed.</exception>
    public async Task<bool> TryWaitAsync(ILentConnection connection, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (_filling.Length > 0 || _closed)
            {
                return true;
            }

            _lent = connection;
        }

        try
        {
            return await _ready.TryWaitAsync(cancellationToken);
        }
        finally
        {
            while (!TryTakeBack())
            {
                // The borrower is about to finish, or to hand back its unfinished write.
                await _ready.WaitAsync(Uninterrupted.Token);
            }

            if (_unfinished is { } unfinished)
            {
                _unfinished = null;
                await unfinished;
                EndWrite(connection);
            }
        }
    }

    /// <summary>Acts as the sender, until the outbox is closed and empty.</summary>
    /// <exception cref="Exception">A write failed.</exception>
    public async Task SendAllAsync(ILentConnection connection, CancellationToken cancellationToken)
    {
        while (true)
        {
            if (_expectsMore)
            {
                // Let tasks that are about to add a frame run first.
                await Task.Yield();
            }

            // Read before the take, so that a frame which is added just before the close is sent.
            bool isClosed = IsClosed;
            if (Take() is { } frames)
            {
                await connection.BeginWriteAsync(frames);
                EndWrite(connection);
            }
            else if (isClosed)
            {
                return;
            }
            else if (!await TryWaitAsync(connection, cancellationToken))
            {
                throw new OperationCanceledException(cancellationToken);
            }
        }
    }

    /// <summary>Wakes the consumer, so that it rechecks its state.</summary>
    public void Wake() => _ready.Set();

    /// <summary>Refuses new frames; queued ones can still be taken. Idempotent.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _closed = true;
        }

        _ready.Set();
    }

    /// <summary>Closes the outbox, drops its frames and returns their memory. For the sender, when it has ended.</summary>
    public void Discard()
    {
        lock (_gate)
        {
            _closed = true;
            (_filling, _sending) = (new FrameWriter(), new FrameWriter());
        }

        _memory?.Lease.Dispose();
    }

    // Runs on the task that added a frame: writes the queued frames, and any that other tasks add meanwhile.
    private void WriteAll()
    {
        while (TryTakeNext() is { } connection)
        {
            ValueTask writing = connection.BeginWriteAsync(_sending);
            if (!writing.IsCompletedSuccessfully)
            {
                GiveBack(writing);
                return;
            }

            EndWrite(connection);
        }
    }

    private bool TryReserve(long queued, long total) =>
        _memory is null || _memory.Lease.TryReserve(_memory.CostOf(total) - _memory.CostOf(queued));

    private void EndWrite(ILentConnection connection)
    {
        connection.EndWrite();
        if (_memory is not null)
        {
            _memory.Lease.Release(_memory.CostOf(_sending.Length));
            _sending.Clear(_memory.OwnBytes);
        }
    }

    private ILentConnection? TryTakeNext()
    {
        bool isWanted;
        lock (_gate)
        {
            if (_lent is { } connection && _filling.Length > 0)
            {
                Swap();
                return connection;
            }

            _isInUse = false;
            isWanted = _isWanted;
        }

        if (isWanted)
        {
            _ready.Set();
        }

        return null;
    }

    private void GiveBack(ValueTask unfinished)
    {
        lock (_gate)
        {
            _unfinished = unfinished;
            _isInUse = false;
            _lent = null;
        }

        _ready.Set();
    }

    private bool TryTakeBack()
    {
        lock (_gate)
        {
            _lent = null;
            _isWanted = _isInUse;
            return !_isInUse;
        }
    }

    private void Swap()
    {
        _sending.Clear();
        (_filling, _sending) = (_sending, _filling);
    }
}
