// Models the connection both as the process sees it and as the kernel keeps it after the process has closed it.
//
// Abort resets the connection. Disposing it ends the stream normally, but resets it if received bytes were unread or the peer sends more.
// What arrived before a reset can still be read, as on Linux.

using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Network;

/// <summary>One end of a simulated connection.</summary>
internal sealed partial class SimulatedConnection : IConnection
{
    /// <summary>How long the accepting kernel waits for the last step of a handshake: five SYN-ACK retransmissions, as on Linux.</summary>
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(63);

    private readonly SimulatedNetwork _network;
    private readonly Incarnation _process;
    private object? _boxedRemote;
    private readonly PendingCall<int> _reading = new();
    private readonly PendingCall<int> _writing = new();
    private BytePipe? _incoming;
    private BytePipe? _outgoing;
    private HandshakeTimer? _handshakeTimer;
    private SimulatedListener? _listener;
    private LedgerEntry? _entry;
    private IDisposable? _lease;
    private Memory<byte> _readTarget;
    private ReadOnlyMemory<byte> _writeRest;
    private string? _resetReason;
    private TimeSpan? _unansweredSince;
    private State _state;
    private bool _writesCompleted;

    public SimulatedConnection(
        SimulatedNetwork network, NetworkHost host, Incarnation process, int id, NetworkAddress local, NetworkAddress remote,
        SimulatedListener? listener)
    {
        _network = network;
        _process = process;
        _listener = listener;
        IsServer = listener is not null;
        if (listener is not null)
        {
            _handshakeTimer = new HandshakeTimer(this);
            network.World.Scheduler.Schedule(_handshakeTimer, HandshakeTimeout.Ticks);
        }

        Host = host;
        Id = id;
        LocalAddress = local;
        RemoteAddress = remote;
        host.Add(this);
    }

    private enum State
    {
        Open,
        Reset,
        Closed,
        Aborted,
        Vanished,
    }

    public NetworkAddress LocalAddress { get; }

    public NetworkAddress RemoteAddress { get; }

    public NetworkHost Host { get; }

    /// <summary>The connection's number within the run; the same for both ends.</summary>
    public int Id { get; }

    /// <summary>Whether this is the end that accepted the connection.</summary>
    public bool IsServer { get; }

    /// <summary>Whether the trace omits the bytes of both directions.</summary>
    public bool IsPrivate { get; set; }

    /// <summary>Index in the host's list of connection ends.</summary>
    public int HostIndex { get; set; }

    public BytePipe Outgoing => _outgoing!;

    /// <summary>True while the kernel accepts incoming bytes for this end.</summary>
    public bool IsOpen => _state == State.Open;

    /// <summary>True if this end was closed gracefully, without unread bytes.</summary>
    public bool WasClosedInOrder => _state == State.Closed;

    /// <summary>True while a write is blocked by a full window.</summary>
    public bool IsWriteWaiting => _writing.IsWaiting || _isWindowFull;

    /// <summary>When the last write began: for how long earlier writes had caused neither an answer nor room in a full window.</summary>
    public TimeSpan SilenceAtLastWrite { get; private set; }

    private BytePipe Incoming => _incoming!;

    private bool IsClosedHere => _state is State.Closed or State.Aborted or State.Vanished;

    /// <summary>Connects two ends with a pipe in each direction.</summary>
    public static void Join(SimulatedNetwork network, SimulatedConnection first, SimulatedConnection second)
    {
        var there = new BytePipe(network, first.Host.LinkTo(second.Host, network), first, second);
        var back = new BytePipe(network, second.Host.LinkTo(first.Host, network), second, first);
        first._outgoing = second._incoming = there;
        second._outgoing = first._incoming = back;
    }

    /// <summary>Transfers ownership to the process, whose ledger holds the entry.</summary>
    public void HandOut(LedgerEntry entry)
    {
        _entry = entry;

        // A reset removes the entry, but a connection with TLS holds its session until it is disposed.
        _lease = Host.Machine.StopObserver?.BeginLease($"the connection {entry.Name}");
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        Invariant.Check(!_writing.IsWaiting, "a connection has one writer at a time");
        if (_writesCompleted && !IsClosedHere)
        {
            return ValueTask.FromException(new NetworkException(
                NetworkError.Aborted, $"write to {RemoteAddress}: the writes of this end are completed"));
        }

        if (cancellationToken.IsCancellationRequested)
        {
            Abort();
            return ValueTask.FromCanceled(cancellationToken);
        }

        Host.Machine.CheckStopToken("write to", RemoteAddress, cancellationToken);

        if (_state != State.Open)
        {
            return ValueTask.FromException(IsClosedHere ? ClosedHere("write to") : ResetByPeer("write to"));
        }

        _unansweredSince ??= _network.World.Now;
        SilenceAtLastWrite = _network.World.Now - _unansweredSince.Value;
        buffer = SendWhatFits(buffer);
        if (buffer.IsEmpty)
        {
            return CompletedAsync("writes to");
        }

        _writeRest = buffer;
        _writing.Begin(static (end, token) => ((SimulatedConnection)end!).CancelWrite(token), this, cancellationToken);
        return _writing.EndAsync();
    }

    public void CompleteWrites()
    {
        if (_writesCompleted)
        {
            return;
        }

        _writesCompleted = true;
        if (_state == State.Open)
        {
            FailWrite(
                new NetworkException(NetworkError.Aborted, $"write to {RemoteAddress}: the writes of this end were completed meanwhile"));
            _network.World.Trace.Emit(TraceKind.Close, Host.Machine, Id, 1);
            Outgoing.SendEnd();
        }
    }

    public void Abort() => Close(State.Aborted);

    public ValueTask DisposeAsync()
    {
        // As in a real kernel, closing with unread data sends a reset, because the peer's bytes are lost.
        bool resets = Incoming.Readable > 0 || (_reading.IsWaiting && _network.Options.PendingReadResets);
        Close(resets ? State.Aborted : State.Closed);
        _lease?.Dispose();
        return _network.World.Scheduler.ClosedAsync("closes the connection to", _boxedRemote ??= RemoteAddress);
    }

    /// <summary>Completes a pending read if data or the end of the stream has arrived.</summary>
    public void ContinueRead()
    {
        _unansweredSince = null;
        Socket?.OnChanged();
        if (!_reading.IsWaiting || (Incoming.Readable == 0 && !Incoming.HasEnded))
        {
            return;
        }

        int length = Incoming.Readable > 0 ? Incoming.Read(_readTarget) : 0;
        _readTarget = default;
        _reading.Complete(length);
    }

    /// <summary>Continues a blocked write if the window has room.</summary>
    public void ContinueWrite()
    {
        _isWindowFull &= !Outgoing.HasRoom;
        Socket?.OnChanged();
        if (!_writing.IsWaiting)
        {
            return;
        }

        _unansweredSince = null;
        _writeRest = SendWhatFits(_writeRest);
        if (_writeRest.IsEmpty)
        {
            _writeRest = default;
            _writing.Complete(0);
        }
    }

    /// <summary>Passes the connection to its listener once the handshake has completed.</summary>
    public void BecameEstablished()
    {
        SimulatedListener listener = _listener!;
        EndHandshake();
        listener.Admit(this);
    }

    /// <summary>Called when a reset arrives or retransmission times out.</summary>
    public void WasReset(string reason)
    {
        if (_state != State.Open)
        {
            return;
        }

        _state = State.Reset;
        _resetReason = reason;
        _network.World.Trace.Emit(TraceKind.Reset, Host.Machine, Id);
        Outgoing.SenderVanished();
        ForgetHandshake();
        Outgoing.Receiver.Socket?.OnDisturbed();
        Socket?.OnChanged();
        if (_writing.IsWaiting)
        {
            FailWrite(ResetByPeer("write to"));
        }

        if (_reading.IsWaiting)
        {
            _readTarget = default;
            _reading.Fail(ResetByPeer("read from"));
        }
    }

    /// <summary>Closes the end after its process has ended. After a power loss this is silent: the peer is not notified.</summary>
    public void ProcessEnded(bool silently)
    {
        if (silently)
        {
            Close(State.Vanished);
        }
        else if (Socket is not null)
        {
            CloseSocket();
        }
        else
        {
            // For a dead process the kernel sends a reset if bytes were unread, and a FIN otherwise. A proxy or a container's exit may turn
            // the FIN into a reset, so peers must handle both.
            bool reset = Incoming.Readable > 0 || _writing.IsWaiting || _network.Faults.Amount(Host.Machine, 2) == 0;
            Close(reset ? State.Aborted : State.Closed);
        }
    }

    private ValueTask CompletedAsync(string call) =>
        _network.World.Scheduler.CompletedAsync(call, _boxedRemote ??= RemoteAddress);

    private void Close(State how)
    {
        if (IsClosedHere)
        {
            return;
        }

        bool wasOpen = _state == State.Open;
        _state = how;
        Host.Remove(this);
        if (_process.IsAlive && _entry is not null)
        {
            _process.Ledger.Remove(_entry);
        }

        _entry = null;
        ForgetHandshake();
        if (wasOpen)
        {
            _network.World.Trace.Emit(TraceKind.Close, Host.Machine, Id, 2 + (int)how);
            NotifyPeer(how);
            Outgoing.Receiver.Socket?.OnDisturbed();
        }

        if (_writing.IsWaiting)
        {
            FailWrite(ClosedHere("write to"));
        }

        if (_reading.IsWaiting)
        {
            _readTarget = default;
            _reading.Fail(ClosedHere("read from"));
        }
    }

    private void NotifyPeer(State how)
    {
        switch (how)
        {
            case State.Closed when !_writesCompleted:
                Outgoing.SendEnd();
                break;
            case State.Aborted:
                Outgoing.SendReset();
                break;
            case State.Vanished:
                Outgoing.SenderVanished();
                break;
        }
    }

    private ReadOnlyMemory<byte> SendWhatFits(ReadOnlyMemory<byte> buffer)
    {
        while (!buffer.IsEmpty)
        {
            int sent = Outgoing.Send(buffer.Span);
            if (sent == 0)
            {
                break;
            }

            buffer = buffer[sent..];
        }

        return buffer;
    }

    private void CancelWrite(CancellationToken cancellationToken)
    {
        if (_writing.IsWaiting)
        {
            FailWrite(new OperationCanceledException(cancellationToken));
            Abort();
        }
    }

    private void FailWrite(Exception failure)
    {
        if (_writing.IsWaiting)
        {
            _writeRest = default;
            _writing.Fail(failure);
        }
    }

    private NetworkException ClosedHere(string action) =>
        new(NetworkError.Aborted, $"{action} {RemoteAddress}: the connection was closed by this end");

    private NetworkException ResetByPeer(string action)
    {
        Outgoing.NoteObstacle();
        return new(NetworkError.Reset, $"{action} {RemoteAddress}: {_resetReason}");
    }
}
