using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Peers;

/// <summary>
/// One connection to a peer, and its liveness checks. The sender writes; the reader task and the watchdog only observe and abort.
/// </summary>
/// <param name="dialled">A connection that has completed its handshake.</param>
/// <param name="clock">Measures stalls and age.</param>
/// <param name="outbox">Woken when the session's state changes.</param>
/// <param name="ageTimeout">The connection's maximum age.</param>
/// <param name="pingInterval">Time between two pings.</param>
/// <param name="ended">Cancels the session's writes.</param>
internal sealed class PeerSession(
    DialledConnection dialled, TimeProvider clock, Outbox outbox, TimeSpan ageTimeout, TimeSpan pingInterval, CancellationToken ended)
    : ILentConnection
{
    private long _writeStarted;
    private long _pingSent;
    private long _lastHeard;
    private volatile bool _isPongAwaited;
    private long _lastPing = clock.GetTimestamp();
    private readonly object _gate = new();
    private SnapshotResume? _resume;
    private long _resumeAsked;
    private readonly long _opened = clock.GetTimestamp();
    private readonly EndSignal _ended = new();
    private long _lastWrite = clock.GetTimestamp();
    private volatile bool _broken;
    private volatile bool _retired;
    private volatile bool _stalled;

    /// <summary>True once the connection is known to be unusable.</summary>
    public bool IsBroken => _broken;

    /// <summary>True once the connection should be closed between two frames.</summary>
    public bool IsRetired => _retired;

    /// <summary>True from <see cref="AwaitPong"/> until the answer.</summary>
    public bool IsPongAwaited => _isPongAwaited;

    public IConnection Connection => dialled.Connection;

    /// <summary>Writes frames, with the start time recorded for the watchdog.</summary>
    public async Task WriteAsync(FrameWriter frames)
    {
        await BeginAsync(frames);
        EndWrite();
    }

    public ValueTask BeginWriteAsync(FrameWriter frames)
    {
        AddPing(frames);
        return BeginAsync(frames);
    }

    public void EndWrite()
    {
        Volatile.Write(ref _writeStarted, 0);
        Volatile.Write(ref _lastWrite, clock.GetTimestamp());
    }

    /// <summary>Adds a ping to the frames if the last one was answered and the ping interval has passed.</summary>
    public void AddPing(FrameWriter frames)
    {
        if (Volatile.Read(ref _pingSent) == 0 && (_isPongAwaited || clock.GetElapsedTime(_lastPing) >= pingInterval))
        {
            _lastPing = clock.GetTimestamp();
            Volatile.Write(ref _pingSent, Now());
            frames.Write(new EmptyPayload(FrameKind.Ping));
        }
    }

    /// <summary>Adds a ping unless one is on its way, and wakes the sender at the answer.</summary>
    public void AwaitPong(FrameWriter frames)
    {
        _isPongAwaited = true;
        AddPing(frames);
    }

    /// <summary>Starts the timeout for the response to a snapshot header.</summary>
    public void ExpectResume() => Volatile.Write(ref _resumeAsked, Now());

    /// <summary>Takes the response to a snapshot header, if it has arrived.</summary>
    public SnapshotResume? TakeResume()
    {
        lock (_gate)
        {
            SnapshotResume? resume = _resume;
            _resume = null;
            return resume;
        }
    }

    /// <summary>
    /// Reads until the connection ends; only pongs and responses to snapshot headers are valid. Reading detects a vanished peer before the
    /// next message is lost.
    /// </summary>
    public async Task ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            while (dialled.Reader.EndFill(await dialled.Reader.BeginFillAsync(cancellationToken)))
            {
                while (dialled.Reader.TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload))
                {
                    Take(kind, payload.Span);
                }
            }
        }
        catch (Exception exception) when (ConnectionFailure.IsExpected(exception))
        {
            // The sender reports the failure when it finds the session broken.
        }
        finally
        {
            Break();
        }
    }

    /// <summary>Retires the connection if it is too old, or has been idle for too long.</summary>
    public void RetireIfDue(TimeSpan idleTimeout)
    {
        if (!_retired && (clock.GetElapsedTime(_opened) > ageTimeout || clock.GetElapsedTime(Volatile.Read(ref _lastWrite)) > idleTimeout))
        {
            _retired = true;
            outbox.Wake();
        }
    }

    /// <summary>
    /// Completes the writes and waits until the other side has read them and closed; false when that takes longer than the limit.
    /// </summary>
    public async Task<bool> FinishAsync(TimeSpan timeout)
    {
        CheckBetweenFrames();
        Connection.CompleteWrites();
        return await _ended.WaitAsync(clock, timeout) && !_stalled;
    }

    /// <summary>Aborts if a write or a pong takes longer than the limit, and the other side has reported no progress for as long.</summary>
    public void AbortIfStalled(TimeSpan timeout)
    {
        if (Volatile.Read(ref _lastHeard) is not 0 and var heard && !IsOlder(heard, timeout))
        {
            return;
        }

        if (IsOlder(Volatile.Read(ref _writeStarted), timeout) || IsOlder(Volatile.Read(ref _pingSent), timeout)
            || IsOlder(Volatile.Read(ref _resumeAsked), timeout))
        {
            _stalled = true;
            Break();
        }
    }

    private ValueTask BeginAsync(FrameWriter frames)
    {
        CheckBetweenFrames();
        Volatile.Write(ref _writeStarted, Now());
        return Connection.WriteAsync(frames.Written, ended);
    }

    private void Take(FrameKind kind, ReadOnlySpan<byte> payload)
    {
        if (kind == FrameKind.Pong && !payload.IsEmpty)
        {
            Volatile.Write(ref _lastHeard, Now());
        }
        else if (kind == FrameKind.Pong)
        {
            Volatile.Write(ref _pingSent, 0);
            if (Interlocked.Exchange(ref _isPongAwaited, false))
            {
                outbox.Wake();
            }
        }
        else if (kind == FrameKind.SnapshotResume && Volatile.Read(ref _resumeAsked) != 0)
        {
            lock (_gate)
            {
                _resume = SnapshotResume.Decode(payload);
            }

            Volatile.Write(ref _resumeAsked, 0);
            outbox.Wake();
        }
        else
        {
            throw new ProtocolException($"{Connection.RemoteAddress} sent a frame of kind {(byte)kind}, which was not requested");
        }
    }

    private void Break()
    {
        _broken = true;
        Connection.Abort();
        _ended.Set();
        outbox.Wake();
    }

    // After a failed write, the other side may have a partial frame, so the connection can neither continue nor close in an orderly way.
    private void CheckBetweenFrames() => Invariant.Check(
        Volatile.Read(ref _writeStarted) == 0, "one write to a peer is in progress at a time, and none follows one that failed");

    // Zero means "none", so timestamps are shifted by one.
    private long Now() => clock.GetTimestamp() + 1;

    private bool IsOlder(long since, TimeSpan timeout) => since != 0 && clock.GetElapsedTime(since) > timeout;
}
