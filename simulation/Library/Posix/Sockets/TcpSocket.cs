// A send puts its bytes on a connection of the simulated network at once, so they arrive even if the process ends next. The connection
// calls back when something arrives. Every network fault reaches the program as the corresponding Linux error.
//
// Sent bytes can be lost if the process ends while its socket has unread data or a linger time of 0. A listener on localhost refuses other
// machines, and reports say so.

using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Posix.Sockets;

/// <summary>A TCP socket of a hosted program. Only the running thread accesses it.</summary>
internal sealed partial class TcpSocket(MachineProgram process, bool isV6) : StreamSocket(process, isV6), IKernelSocket
{
    private const int BufferBytes = 256 * 1024;

    // The time until the rest arrives after a partial read.
    private const long RestDelayTicks = 100 * TimeSpan.TicksPerMicrosecond;

    private readonly ReceivedBytes _received = new();
    private readonly Queue<TcpSocket> _backlog = new();
    private SimulatedConnection? _connection;
    private ConnectionTurns? _turns;
    private RestArrival? _rest;
    private KeepAlive? _keepAlive;
    private Action? _cancelConnect;
    private byte[] _sentTail = [];
    private int? _backlogLimit;
    private bool _isInBacklog;
    private bool _isBlocked;
    private bool _hasEnded;
    private bool _isReset;
    private bool _readsCompleted;
    private bool _writesCompleted;
    private bool _hasSentEnd;

    public bool IsConnecting { get; private set; }

    /// <summary>Null until the socket connects or is accepted.</summary>
    public ConnectionCauses? Causes { get; private set; }

    /// <summary>The type that has created the socket, unless it belongs to .NET itself.</summary>
    public Type? Opener { get; init; }

    /// <summary>Whether nothing arrives any more, not even the end of the connection, as if the peer's process were frozen.</summary>
    public bool IsPeerSilent { get; set; }

    public long BytesReceived { get; private set; }

    public bool IsBacklogFull => _backlog.Count > _backlogLimit;

    /// <summary>Whether a close with SO_LINGER still waits for the peer to receive what was sent.</summary>
    public bool IsLingering => IsClosed && Linger > 0 && _connection is { WasClosedInOrder: true, Outgoing.IsInTransit: true };

    public override bool IsListening => _backlogLimit is not null;

    public override bool IsBroken => _writesCompleted || _isReset || !(IsConnected || IsConnecting);

    public override int Available => _received.Length;

    public override bool CanRead => IsListening ? _backlog.Count > 0 : Available > 0 || IsAtEnd;

    public override bool CanWrite => !IsListening && !IsConnecting && (IsBroken || _connection is { IsWriteWaiting: false });

    public override bool IsHungUp => !IsListening && IsBroken && (IsAtEnd || !IsConnected);

    public override bool HasPeerAddress => IsConnected && !_isReset && !IsFinished;

    bool IKernelSocket.ResetsOnClose => !IsFinished && (_isInBacklog || Linger == 0 || Available > 0 || _connection!.Readable > 0);

    TimeSpan? IKernelSocket.UserTimeout => this[SocketOption.UserTimeout] is > 0 and var limit ? TimeSpan.FromMilliseconds(limit) : null;

    protected override bool HasPeer => IsConnected || IsConnecting || (IsAtEnd && !IsListening);

    protected override bool IsAtEnd => _hasEnded || _isReset || _readsCompleted;

    // After the end of both streams the kernel has no connection left that it could reset.
    private bool IsFinished => _hasEnded && _hasSentEnd && !_connection!.Outgoing.IsInTransit;

    public override string ToString() => IsListening ? $"listening socket of port {LocalPort}"
        : $"socket of port {LocalPort}, connected to port {RemotePort}";

    public override void CompleteWrites()
    {
        (_writesCompleted, _hasSentEnd) = (true, _connection is not null);
        Causes?.OnShutdown();
        _connection?.CompleteWrites();
        _connection?.Outgoing.DeliverLocally();
        RaiseEvents(_isBlocked ? SocketEvents.Write : SocketEvents.None);
    }

    public override void EndReading()
    {
        _readsCompleted = true;
        RaiseEvents(SocketEvents.Read | SocketEvents.ReadClosed);
    }

    /// <summary>Resets the connection, or stops listening or connecting.</summary>
    public override void Disconnect()
    {
        bool wasListening = IsListening;
        Causes?.OnClosing();
        StopOpening();
        _connection?.Abort();
        _keepAlive?.Update();
        Break(wasListening ? 0 : ErrorNumber.ConnectionReset);
        if (wasListening)
        {
            StartAnew();
        }
    }

    /// <summary>Acts as if the peer had closed the connection and exited: a receive finds the end, and a send fails.</summary>
    public void LosePeer()
    {
        _hasEnded = true;
        _connection!.Abort();
        _keepAlive!.Update();
        Break(ErrorNumber.BrokenPipe);
    }

    public override void Close()
    {
        Causes?.OnClosing();
        IsClosed = true;
        Watch = null;
        StopOpening();
        _connection?.CloseSocket();
        _connection?.Outgoing.DeliverLocally();
        _keepAlive?.Update();
    }

    public void OnChanged()
    {
        if (IsClosed || _isReset || _connection is null || !Process.IsAlive)
        {
            return;
        }

        SimulatedConnection connection = _connection;
        if (IsPeerSilent)
        {
            RaiseEvents(Unblock(connection));
            return;
        }

        if (_readsCompleted && _writesCompleted && connection.Readable > 0 && Available < BufferBytes)
        {
            // Linux answers data with a reset once both directions are shut down.
            Disconnect();
            return;
        }

        SocketEvents events = TakeArrivedBytes(connection) ? SocketEvents.Read : SocketEvents.None;
        if (connection is { HasEnded: true, Readable: 0 } && !_hasEnded)
        {
            _hasEnded = true;
            events |= SocketEvents.Read | SocketEvents.ReadClosed;
        }

        if (events != SocketEvents.None || connection.IsReset)
        {
            _keepAlive!.OnTraffic();
        }

        events |= Unblock(connection);
        if (connection.IsReset)
        {
            Break(connection.HasTimedOut ? ErrorNumber.TimedOut : _hasEnded ? ErrorNumber.BrokenPipe : ErrorNumber.ConnectionReset);
        }
        else if (events != SocketEvents.None)
        {
            RaiseEvents(events);
        }
    }

    void IKernelSocket.OnDelivered()
    {
        Causes!.OnDelivered();
        if (IsClosed && Linger > 0)
        {
            Process.CheckWaits();
        }
    }

    void IKernelSocket.OnDisturbed() => _keepAlive!.Update();

    protected override void OnOptionChanged() => _keepAlive?.Update();

    protected override void OnFailedCall() => Causes?.OnFailedCall();

    protected override void OnNothingToReceive() => Causes?.OnNothingToReceive();

    protected override int Take(Span<byte> target, bool peeks)
    {
        int count = _received.Take(target, peeks);
        if (count > 0)
        {
            Causes!.OnReceived(target[..count]);
        }
        else if (Available == 0 && (_hasEnded || _isReset))
        {
            OnFailedCall();
        }

        if (_connection?.Readable > 0 && _rest is not { IsScheduled: true })
        {
            OnChanged();
        }

        return count;
    }

    protected override int Put(ReadOnlySpan<byte> bytes)
    {
        if (!CanWrite)
        {
            return 0;
        }

        using var spared = new SparedFaults(this);
        if (!Process.Tls.IsEmpty)
        {
            Process.Tls.OnSending(_connection!.Id, [.. _sentTail, .. bytes], _connection.IsServer ? null : _turns?.Tap);
        }

        int room = Math.Min(bytes.Length, _connection!.Outgoing.Room);
        int sent = room > 0 && _turns?.Tap?.Intercepts(_connection, bytes[..room]) == true ? room : _connection.Send(bytes[..room]);
        _sentTail = Process.Tls.IsEmpty ? [] : TlsRecords.TailOf(_sentTail, bytes[..sent]);
        if (sent > 0)
        {
            Causes!.OnSent();
            _keepAlive!.OnTraffic();
            _turns?.OnSent(_connection, bytes[..sent], Process.Shared.Faults);
        }

        _isBlocked = _connection.IsWriteWaiting;
        _connection.Outgoing.DeliverLocally();

        // A closed peer answers with a reset.
        _connection.Outgoing.Receiver.Outgoing.DeliverLocally();
        return sent;
    }

    private SocketEvents Unblock(SimulatedConnection connection)
    {
        bool hasRoom = _isBlocked && !connection.IsWriteWaiting;
        _isBlocked &= !hasRoom;
        return hasRoom ? SocketEvents.Write : SocketEvents.None;
    }

    private bool TakeArrivedBytes(SimulatedConnection connection)
    {
        long before = BytesReceived;
        bool isHeld = _turns?.Tap?.Holds(connection) == true;

        // Bytes that arrived before a reset stay readable, so the buffer then takes all of them.
        while (connection.Readable > 0 && ((Available < BufferBytes && !isHeld) || connection.IsReset))
        {
            using var spared = new SparedFaults(this);
            byte[] bytes = new byte[connection.Readable];
            int count = connection.Read(bytes);
            _received.Add(bytes.AsSpan(0, count));
            BytesReceived += count;
            Causes!.OnArrived();
            if (count < bytes.Length && !connection.IsReset)
            {
                Scheduler scheduler = Process.Machine.World.Scheduler;
                scheduler.Cancel(_rest ??= new RestArrival(this));
                scheduler.Schedule(_rest, RestDelayTicks);
                break;
            }
        }

        return BytesReceived > before;
    }

    private void Break(int error)
    {
        Causes?.OnBroken(error);
        Error = error;
        _isReset = true;
        RaiseEvents(SocketEvents.Read | SocketEvents.Write | SocketEvents.Error | SocketEvents.Close);
    }

    /// <summary>Turns faults off during a call on a local connection, because libraries use those to wake their threads.</summary>
    private readonly struct SparedFaults : IDisposable
    {
        private readonly SimulatedNetwork? _network;
        private readonly NetworkFaultOptions? _faults;

        public SparedFaults(TcpSocket socket)
        {
            if (MachineAddresses.IsLocal(socket.Process.Machine, socket.RemoteAddress))
            {
                _network = socket.Process.Machine.World.Network;
                (_faults, _network.FaultOptions) = (_network.FaultOptions, NetworkFaultOptions.None);
            }
        }

        public void Dispose() => _network?.FaultOptions = _faults!;
    }

    private sealed class RestArrival(TcpSocket socket) : ScheduledEvent
    {
        protected internal override void Fire() => socket.OnChanged();
    }
}
