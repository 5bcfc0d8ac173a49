using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Network;

/// <summary>An open port and its backlog. The kernel fills the backlog even while the process is paused.</summary>
internal sealed class SimulatedListener : IListener
{
    private readonly SimulatedNetwork _network;
    private readonly Incarnation _process;
    private readonly LedgerEntry _entry;
    private readonly Queue<SimulatedConnection> _backlog = new();
    private readonly PendingCall<IConnection> _accepting = new();

    // A connection arrives in an event of the network, but belongs to the code that has called accept.
    private (string Task, string? Stack)? _acceptor;
    private ConnectAttempt? _newestHandshake;
    private int _inHandshake;
    private bool _isClosed;

    public SimulatedListener(SimulatedNetwork network, NetworkHost host, Incarnation process, NetworkAddress address)
    {
        _network = network;
        _process = process;
        Host = host;
        LocalAddress = address;
        _entry = process.Ledger.Add(LedgerKind.Listener, address.ToString());
    }

    public NetworkAddress LocalAddress { get; }

    public NetworkHost Host { get; }

    public Incarnation Process => _process;

    /// <summary>Replaces the backlog and <see cref="AcceptAsync"/>, for a hosted program.</summary>
    public IKernelPort? Port { get; set; }

    /// <summary>False while the backlog is full; connects then get no response.</summary>
    public bool HasRoom => _backlog.Count + _inHandshake < _network.Options.BacklogConnections;

    /// <summary>True if the listener was bound to all addresses of its machine, including the loopback address.</summary>
    public bool IsWildcard { get; init; }

    public static bool IsWildcardHost(string host) => host is "*" or "0.0.0.0" or "::";

    /// <summary>Whether the host is a name by which a machine reaches only itself.</summary>
    public static bool IsLoopback(Machine machine, string host) => host is "127.0.0.1" or "::1" or "localhost" && host != machine.Name;

    /// <summary>Whether the address names this machine or its loopback address, or is a wildcard for all its addresses.</summary>
    public static bool CanBind(Machine machine, NetworkAddress address) =>
        IsWildcardHost(address.Host) || IsLoopback(machine, address.Host) || address.Host == machine.Name;

    /// <summary>A listener on the loopback address refuses connections to the machine's name, and the other way around.</summary>
    public bool IsReachedBy(string host) => IsWildcard || IsLoopback(Host.Machine, host) == IsLoopback(Host.Machine, LocalAddress.Host);

    public ValueTask<IConnection> AcceptAsync(CancellationToken cancellationToken)
    {
        Invariant.Check(!_accepting.IsWaiting, "a listener has one caller of accept at a time");
        if (_isClosed)
        {
            return ValueTask.FromException<IConnection>(Disposed());
        }

        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled<IConnection>(cancellationToken);
        }

        Host.Machine.CheckStopToken("accept at", LocalAddress, cancellationToken);
        _acceptor = _process.Ledger.CurrentCreator();

        if (_backlog.TryDequeue(out SimulatedConnection? waiting))
        {
            return ValueTask.FromResult<IConnection>(HandOut(waiting));
        }

        _accepting.Begin(static (listener, token) => ((SimulatedListener)listener!).CancelAccept(token), this, cancellationToken);
        return _accepting.ResultAsync();
    }

    public ValueTask DisposeAsync()
    {
        Release();
        return _process.Machine.World.Scheduler.ClosedAsync("closes", LocalAddress);
    }

    public void Release()
    {
        if (!_isClosed)
        {
            _process.Ledger.Remove(_entry);
            Close();
        }
    }

    /// <summary>Fails the waiting accept, as a lack of descriptors does.</summary>
    public void FailAccept()
    {
        if (_accepting.IsWaiting)
        {
            _accepting.Fail(new NetworkException(NetworkError.Aborted, $"accept at {LocalAddress}: too many open files"));
        }
    }

    public void BeginHandshake(ConnectAttempt attempt)
    {
        _inHandshake++;
        _newestHandshake = attempt;
    }

    /// <summary>Frees the backlog slot that a handshake had reserved.</summary>
    public void EndHandshake()
    {
        Invariant.Check(_inHandshake > 0, "a handshake that ends has begun");
        _inHandshake--;
        _newestHandshake = _inHandshake > 0 ? _newestHandshake : null;
    }

    /// <summary>Takes a connection whose handshake has completed.</summary>
    public void Admit(SimulatedConnection end)
    {
        EndHandshake();
        if (_isClosed)
        {
            end.Abort();
        }
        else if (Port is not null)
        {
            Port.Admit(HandOut(end));
        }
        else if (_accepting.IsWaiting)
        {
            _accepting.Complete(HandOut(end));
        }
        else
        {
            _backlog.Enqueue(end);
        }
    }

    /// <summary>Called when the process has ended. The host closes its connections, including those in the backlog.</summary>
    public void ProcessEnded(bool silently)
    {
        if (silently)
        {
            _backlog.Clear();
        }

        Close();
    }

    private SimulatedConnection HandOut(SimulatedConnection end)
    {
        Ledger ledger = _process.Ledger;
        string name = $"{end.LocalAddress} from {end.RemoteAddress}";
        LedgerEntry entry = ledger.Add(LedgerKind.Connection, name, _acceptor ?? ledger.CurrentCreator());

        // An accepted .NET Socket has its own ledger entry, so this one must not be reported as a second leak.
        entry.BelongsToProcess |= _entry.BelongsToProcess;
        end.HandOut(entry);
        return end;
    }

    private void Close()
    {
        _isClosed = true;
        Host.Close(this);
        _network.World.Trace.Emit(TraceKind.Listen, Host.Machine, LocalAddress.Port, 0);
        while (_backlog.TryDequeue(out SimulatedConnection? waiting))
        {
            waiting.Abort();
        }

        if (_accepting.IsWaiting)
        {
            _accepting.Fail(Disposed());
        }
    }

    private void CancelAccept(CancellationToken cancellationToken)
    {
        // It takes no time, because cancelled work that takes time outlives a stop.
        if (_accepting.IsWaiting && _newestHandshake is { } handshake && _network.LateCancellations.IsLate(_process))
        {
            handshake.Hasten();
            _network.World.Count("network.cancelled-accept-succeeded", by: _accepting.IsWaiting ? 0 : 1);
        }

        if (_accepting.IsWaiting)
        {
            _accepting.Fail(new OperationCanceledException(cancellationToken));
        }
    }

    private ObjectDisposedException Disposed() => new(LocalAddress.ToString(), "the listener was disposed");
}
