using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Posix.Faults;

/// <summary>Finds the fault that has broken or delayed one end of a TCP connection.</summary>
internal sealed class ConnectionCauses
{
    // A server closes a connection on which it has waited for some seconds.
    private static readonly TimeSpan ServerPatience = TimeSpan.FromSeconds(10);

    private readonly ProgramCauses _program;
    private readonly bool _isClient;
    private SimulatedConnection? _connection;
    private FaultMark? _fault;
    private TimeSpan? _inTransitSince;
    private FaultMark? _refusal;
    private bool _hasReadRefusal;
    private bool _isReading;

    public ConnectionCauses(ProgramCauses program, Machine peer, bool isClient)
    {
        (_program, _isClient, Peer) = (program, isClient, program.PeerOf(peer));
        Peer.Connections.Add(this);
    }

    public PeerCauses Peer { get; }

    /// <summary>When the client began the connect or the request that has no answer yet.</summary>
    public TimeSpan? WaitingSince { get; private set; }

    /// <summary>Whether the client waits for an answer, or for its rest: it reads, and the server does not read again yet.</summary>
    public bool IsInUse => WaitingSince is not null || (_isClient && _isReading && OtherEnd is { _isReading: false });

    /// <summary>When the request began whose answer a reader of the client already waits for; null if there is none.</summary>
    public TimeSpan? AwaitedSince => _isReading ? WaitingSince : null;

    /// <summary>The fault after which nothing arrives any more, although the connection seems to be open.</summary>
    public FaultMark? Silence => _connection is { IsOpen: true, HasEnded: false } and not { IsPeerOpen: true, IsPeerReachable: true }
        ? BrokenBy : null;

    private FaultMark? BrokenBy => _fault ?? (FaultMark?)_connection?.BrokenBy;

    private ConnectionCauses? OtherEnd => (_connection?.Outgoing.Receiver.Socket as TcpSocket)?.Causes;

    private NetworkOptions Network => _program.Machine.World.Network.Options;

    // The longest round trip without a fault.
    private TimeSpan UsualTime => 2 * (Network.LatencyBase + Network.LatencyJitter + Network.LatencyTail);

    private TimeSpan Now => _program.Now;

    /// <param name="opener">The type that has created the socket, if it is known.</param>
    public void OnConnect(Type? opener)
    {
        Peer.IsCalled = true;
        if (opener is not null && !Peer.Clients.Contains(opener))
        {
            Peer.Clients.Add(opener);
        }

        OnSent();
    }

    /// <summary>Receives the fault that was drawn for the connect.</summary>
    public void OnStruck(FaultMark? fault) => _fault = fault;

    public void OnEstablished(SimulatedConnection connection)
    {
        RecordTransit();
        (_connection, _inTransitSince) = (connection, null);
        connection.Outgoing.Receiver.BrokenBy ??= _fault;
    }

    /// <summary>Receives the fault that turns the next answer into an error. That answer may take several reads.</summary>
    public void OnRefused(FaultMark? fault) => (_refusal, _hasReadRefusal) = (fault, false);

    public void OnSent()
    {
        if (_hasReadRefusal)
        {
            _refusal = null;
        }

        Peer.TrafficAt = Now;
        _inTransitSince ??= Now;
        (Peer.Machine == _program.Machine ? _program.Results : null)?.OnLoopback(hasSent: true);
        if (_isClient)
        {
            WaitingSince ??= Now;
            _program.Results?.OnRequest(this);
        }
    }

    /// <summary>Called when bytes of the other end have reached the kernel.</summary>
    public void OnArrived()
    {
        if (OtherEnd is { _connection: { } sending } sender)
        {
            sender.RecordTransit();
            sender._inTransitSince = sending.Outgoing.IsInTransit ? Now : null;
        }
    }

    /// <summary>Called when nothing that this end has sent is in transit any more.</summary>
    public void OnDelivered()
    {
        RecordTransit();
        _inTransitSince = null;
    }

    public void OnNothingToReceive() => _isReading = true;

    public void OnReceived(ReadOnlySpan<byte> bytes)
    {
        (Peer.TrafficAt, WaitingSince) = (Now, null);
        _isReading = false;
        (Peer.Machine == _program.Machine ? _program.Results : null)?.OnLoopback(hasSent: false);
        if (_isClient && (_refusal is not null || IsServerError(bytes)))
        {
            Fail(_refusal ?? FaultTrail.OfAnswer(_program, Peer.Machine, countsDelays: true)?.Relay());
            _hasReadRefusal = true;
            return;
        }

        _program.Results?.OnReceived(_isClient ? Peer.Machine : null);
        if (BrokenBy is { } fault && !_connection!.IsPeerOpen)
        {
            // The last words of a server may wait in a pooled connection until long after its restart.
            _program.OnError(fault, Peer.Machine);
        }
        else
        {
            Peer.OnReceived();
        }
    }

    /// <summary>Called when the kernel gives up the connect or the connection.</summary>
    public void OnBroken(int error)
    {
        RecordTransit();
        _fault = BrokenBy ?? error switch
        {
            ErrorNumber.ConnectionRefused => FaultTrail.OfRefusal(_program, Peer.Machine)?.Relay(),
            ErrorNumber.TimedOut or ErrorNumber.HostUnreachable => FaultOfLink() ?? FaultTrail.OfCall(_program, Peer, WaitingSince ?? Now),

            // The other kernel may have given up, even before the connection was accepted.
            _ => OtherEnd is { } other ? other.BrokenBy : Peer.Delays.Explain(Now - ServerPatience, Now),
        };
        _program.OnError(_fault, Peer.Machine);
        Forget();
    }

    /// <summary>Called when a call returns an error, or the end of the stream.</summary>
    public void OnFailedCall() => Fail(BrokenBy);

    public void OnClosing()
    {
        OnShutdown();
        Forget();
    }

    /// <summary>If the program ends the connection because of a fault, that fault also explains what the other end sees.</summary>
    public void OnShutdown()
    {
        if (WaitingSince is { } since && Now - since > UsualTime)
        {
            _fault ??= _program.OnError(FaultTrail.OfCall(_program, Peer, since)?.Relay(), Peer.Machine);
        }
        else if (!_isClient && _connection is { IsOpen: true, IsPeerOpen: true })
        {
            _fault ??= (FaultTrail.OfAnswer(_program, _program.Machine, countsDelays: true)
                ?? FaultTrail.OfCall(_program, Peer, Now - ServerPatience))?.Relay();
        }

        _connection?.Outgoing.Receiver.BrokenBy ??= _fault;
    }

    /// <summary>Adds what is being held back in either direction to the delays of the peer.</summary>
    public void RecordDelays()
    {
        RecordTransit();
        OtherEnd?.RecordTransit();
    }

    // Unlike other answers, this one says by itself that the call has failed.
    private static bool IsServerError(ReadOnlySpan<byte> bytes) => bytes.StartsWith("HTTP/1.1 5"u8) || bytes.StartsWith("HTTP/1.0 5"u8);

    private void Fail(FaultMark? fault)
    {
        FaultMark? cause = _program.OnError(fault, Peer.Machine);
        _program.Results?.OnFailure(cause);
    }

    private void Forget()
    {
        WaitingSince = _inTransitSince = null;
        Peer.Connections.Remove(this);
    }

    private FaultMark? FaultOfLink() => _program.Run.FindOnLink(_program.Machine, Peer.Machine, _connection?.Id ?? 0);

    private void RecordTransit()
    {
        if (_inTransitSince is { } since && Now - since > UsualTime && (BrokenBy ?? FaultOfLink()) is { } fault)
        {
            Peer.Delays.Add(fault, since, Now);
            OtherEnd?.Peer.Delays.Add(fault, since, Now);
        }
    }
}
