// Sends the answers of one client connection. The task that answers also writes, unless the connection is busy or more answers are
// expected; then a task of the connection does. A client that does not read its answers is disconnected at the bound of its outbox; one
// that asks faster than it is answered is not read from.
//
// A link that is retired, because of its connection's age or silence, takes no more requests and says so; once those that it took are
// answered, it completes the writes, and the client closes.

using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Peers;

/// <summary>Answers the requests of one client connection. Thread-safe.</summary>
internal sealed class ClientLink : ILentConnection
{
    // Larger answers are written at once: they gain little from batching, and would fill the outbox.
    private const int BatchedBytesMax = 256;

    private readonly object _gate = new();
    private readonly IConnection _connection;
    private readonly TimeProvider _clock;
    private readonly Outbox _outbox;
    private readonly AsyncSignal _slotFree = new();
    private readonly int _responseBytesMax;
    private readonly int _slots;
    private CancellationToken _ended;
    private int _freeSlots;
    private bool _retired;
    private long _retiredAt;
    private long _writeStarted;

    /// <param name="connection">The accepted connection.</param>
    /// <param name="clock">For the watch.</param>
    /// <param name="pipelinedMax">Requests that may wait for answers.</param>
    /// <param name="framePayloadMax">Largest answer.</param>
    public ClientLink(IConnection connection, TimeProvider clock, int pipelinedMax, int framePayloadMax)
    {
        _connection = connection;
        _clock = clock;
        _slots = pipelinedMax;
        _freeSlots = pipelinedMax;
        _responseBytesMax = framePayloadMax - ClientResponse.HeaderLength;
        _outbox = new Outbox(2 * framePayloadMax);
    }

    /// <summary>Waits until one more request may be taken. False when the link is retired: it takes no more.</summary>
    public async ValueTask<bool> AcquireSlotAsync(CancellationToken cancellationToken)
    {
        bool isRetired;
        while (!TryAcquireSlot(out isRetired) && !isRetired)
        {
            await _slotFree.WaitAsync(cancellationToken);
        }

        return !isRetired;
    }

    /// <summary>Takes no more requests. False when that is so already.</summary>
    public bool TryRetire()
    {
        bool isIdle;
        lock (_gate)
        {
            if (_retired)
            {
                return false;
            }

            _retired = true;
            isIdle = _freeSlots == _slots;
        }

        Volatile.Write(ref _retiredAt, _clock.GetTimestamp() + 1);
        if (isIdle)
        {
            Close();
        }

        _slotFree.Set();
        return true;
    }

    /// <summary>Tells the client that a request was not taken, if it can still be told.</summary>
    public void Refuse(ulong requestId, ReadOnlyMemory<byte> reason) =>
        _outbox.TryAdd(new ClientResponse(requestId, ResponseStatus.Stopping, reason));

    /// <summary>Answers one request. Never fails: an answer that cannot be queued costs the connection.</summary>
    public void Reply(ulong requestId, ResponseStatus status, ReadOnlyMemory<byte> body)
    {
        if (body.Length > _responseBytesMax)
        {
            status = ResponseStatus.Invalid;
            body = "the answer is larger than a frame: ask for less"u8.ToArray();
        }

        bool expectsMore = body.Length <= BatchedBytesMax && _slots - Volatile.Read(ref _freeSlots) > 1;
        if (!_outbox.TryAdd(new ClientResponse(requestId, status, body), expectsMore) && !_outbox.IsClosed)
        {
            _connection.Abort();
        }

        bool isDone;
        lock (_gate)
        {
            _freeSlots++;
            CheckSlots();
            isDone = _retired && _freeSlots == _slots;
        }

        _slotFree.Set();
        if (isDone)
        {
            Close();
        }
    }

    /// <summary>Lets the writer end once everything is sent.</summary>
    public void Close() => _outbox.Close();

    /// <summary>Sends answers until closed. Ends, with the connection aborted, when that fails.</summary>
    public async Task WriteAsync(CancellationToken cancellationToken)
    {
        _ended = cancellationToken;
        try
        {
            await _outbox.SendAllAsync(this, cancellationToken);
            _connection.CompleteWrites();
        }
        catch (Exception exception) when (ConnectionFailure.IsExpected(exception))
        {
            // The client is gone; its reader ends with the connection.
            _connection.Abort();
        }
    }

    public ValueTask BeginWriteAsync(FrameWriter frames)
    {
        Volatile.Write(ref _writeStarted, _clock.GetTimestamp() + 1);
        return _connection.WriteAsync(frames.Written, _ended);
    }

    public void EndWrite() => Volatile.Write(ref _writeStarted, 0);

    /// <summary>Aborts the connection if a write, or its end after it was retired, takes longer than the limit for it.</summary>
    public void AbortIfStalled(TimeSpan writeLimit, TimeSpan renewalLimit)
    {
        if (IsOlder(Volatile.Read(ref _writeStarted), writeLimit) || IsOlder(Volatile.Read(ref _retiredAt), renewalLimit))
        {
            _connection.Abort();
        }
    }

    private bool IsOlder(long since, TimeSpan limit) => since != 0 && _clock.GetElapsedTime(since) > limit;

    // One that is lost is missed only when all are: then the connection is not read from any more.
    private void CheckSlots() =>
        Invariant.Check(_freeSlots >= 0 && _freeSlots <= _slots, "each request takes one slot, and its answer gives back one");

    private bool TryAcquireSlot(out bool isRetired)
    {
        lock (_gate)
        {
            isRetired = _retired;
            if (_retired || _freeSlots == 0)
            {
                return false;
            }

            _freeSlots--;
            CheckSlots();
            return true;
        }
    }
}
