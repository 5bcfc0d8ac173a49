// The handshake of a connect, as a TCP user sees it: the request travels to the server and the response travels back. A request that meets
// a cut link, a machine that is off or a full backlog gets no response. It is retried after 1, 2, 4 ... seconds until the kernel times out
// after about two minutes, as on Linux.
//
// Connecting takes one round trip, even if the connection is refused because the port has no listener.

using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Network;

/// <summary>One connect call in progress.</summary>
#pragma warning disable CA1001 // The host owns the connection end until it is handed to the process.
internal sealed class ConnectAttempt : ScheduledEvent
#pragma warning restore CA1001
{
    private const int RequestsMax = 8;

    private readonly SimulatedNetwork _network;
    private readonly Incarnation _process;
    private readonly SimulatedTask? _caller;
    private readonly CallSeries? _series;
    private readonly NetworkHost _client;
    private readonly NetworkHost _server;
    private readonly NetworkLink _there;
    private readonly NetworkLink _back;
    private readonly NetworkAddress _local;
    private readonly NetworkAddress _remote;
    private readonly NetworkAddress _asked;
    private readonly PendingCall<IConnection> _connecting = new();
    private readonly LedgerEntry _entry;
    private readonly NetworkFault _fault;
    private readonly long _begunAt;
    private readonly int _id;
    private SimulatedConnection? _clientEnd;
    private Answer _answer;
    private int _requests;

    public ConnectAttempt(
        SimulatedNetwork network,
        Incarnation process,
        NetworkHost client,
        NetworkHost server,
        NetworkAddress local,
        NetworkAddress remote,
        NetworkAddress asked,
        int id)
    {
        _network = network;
        _process = process;
        _caller = network.World.Scheduler.Current;
        _series = process.Rules?.Connects();
        network.LateCancellations.NoteConnect(process);
        _client = client;
        _server = server;
        _there = client.LinkTo(server, network);
        _back = server.LinkTo(client, network);
        _local = local;
        _remote = remote;
        _asked = asked;
        _begunAt = network.World.Scheduler.NowTicks;
        _id = id;
        _entry = process.Ledger.Add(LedgerKind.Connection, $"{local} to {remote}");
        _fault = network.Faults.OfConnect(client.Machine);
        if (_fault != NetworkFault.None)
        {
            network.Faults.Count(_fault, client.Machine, id);
            _there.NoteFault();
        }

        client.Add(this);
        _there.BeginConnect();
        network.World.Trace.Emit(
            TraceKind.Connect, client.Machine, id, remote.Port, network.World.Trace.IsRecording ? remote.ToString() : null);
    }

    private enum Answer
    {
        None,
        Refusal,
        Acceptance,
    }

    /// <summary>Its place among the attempts of its host.</summary>
    public LinkedListNode<ConnectAttempt>? HostNode { get; set; }

    /// <summary>See <see cref="IKernelPort"/>.</summary>
    public object? Route { get; set; }

    public ValueTask<IConnection> RunAsync(CancellationToken cancellationToken) => Begin(cancellationToken).ResultAsync();

    /// <summary>Sends the request, and returns the call that waits for the response.</summary>
    public PendingCall<IConnection> Begin(CancellationToken cancellationToken)
    {
        _connecting.Begin(static (attempt, token) => ((ConnectAttempt)attempt!).Cancel(token), this, cancellationToken);
        SendRequest();
        return _connecting;
    }

    /// <summary>Called when the connecting process has ended.</summary>
    public void Abandon(bool silently)
    {
        _network.World.Scheduler.Cancel(this);
        Leave();

        // If the connection end already exists, it is closed with the machine's other connections.
        if (!silently)
        {
            _clientEnd?.Abort();
        }
    }

    /// <summary>Lets the rest of a handshake that the listener has begun arrive now, if nothing but its latency is in its way.</summary>
    public void Hasten()
    {
        if (_process.IsAlive && _connecting.IsWaiting)
        {
            TryFinishHandshake();
        }

        _clientEnd!.Outgoing.DeliverHandshake();
    }

    protected internal override void Fire()
    {
        switch (_answer)
        {
            case Answer.None:
                RequestArrived();
                break;
            case Answer.Refusal when !_back.IsCut:
                Fail(new NetworkException(NetworkError.Refused, $"connect to {_remote}: nothing is listening there"));
                break;
            case Answer.Acceptance when !_back.IsCut:
                AcceptanceArrived();
                break;
            case Answer.Refusal:
                _answer = Answer.None;
                SendAgain();
                break;
            default:
                SendAgain();
                break;
        }
    }

    private void SendRequest() => After(_there.ArrivalOf(0) - _network.World.Scheduler.NowTicks);

    /// <summary>Retries with exponential backoff after a request got no response.</summary>
    private void SendAgain()
    {
        _there.NoteFault();
        if (++_requests >= RequestsMax)
        {
            Fail(new NetworkException(NetworkError.Unreachable, $"connect to {_remote}: no answer"));
            return;
        }

        After(TimeSpan.TicksPerSecond << (_requests - 1));
    }

    private void RequestArrived()
    {
        if (_fault == NetworkFault.ConnectHang || _there.IsCut || _back.IsCut || !_server.IsUp)
        {
            SendAgain();
            return;
        }

        SimulatedListener? listener = _server.ListenerAt(_remote.Port);
        if (listener is null || !listener.IsReachedBy(_remote.Host) || _fault == NetworkFault.ConnectRefused
            || listener.Port?.Accepts(Route) == false)
        {
            _answer = Answer.Refusal;
        }
        else if (listener.Port?.HasRoom(Route) ?? listener.HasRoom)
        {
            _answer = Answer.Acceptance;
            listener.BeginHandshake(this);
            _clientEnd = new SimulatedConnection(_network, _client, _process, _id, _local, _asked, listener: null);
            var serverEnd = new SimulatedConnection(_network, _server, listener.Process, _id, _remote, _local, listener) { Route = Route };
            SimulatedConnection.Join(_network, _clientEnd, serverEnd);
        }
        else
        {
            SendAgain();
            return;
        }

        After(_back.ArrivalOf(0) - _network.World.Scheduler.NowTicks);
    }

    private void AcceptanceArrived()
    {
        SimulatedConnection end = _clientEnd!;
        Leave();
        _there.NoteDelay((_network.World.Scheduler.NowTicks - _begunAt) / 2, _network.World.Scheduler.NowTicks);
        end.HandOut(_entry);
        end.Outgoing.SendEstablished(andNothingMore: _fault == NetworkFault.Mute);
        _network.World.Trace.Emit(TraceKind.Connected, _client.Machine, _id);
        _process.Rules?.CallEnds(_series, _caller, (GetType(), _remote.ToString()), _begunAt, failure: null);
        _connecting.Complete(end);
    }

    private void Cancel(CancellationToken cancellationToken)
    {
        if (_connecting.IsWaiting && _network.LateCancellations.IsLate(_process) && TryFinishHandshake())
        {
            _network.World.Count("network.cancelled-connect-succeeded");
        }

        if (_connecting.IsWaiting)
        {
            Fail(new OperationCanceledException(cancellationToken));
        }
    }

    /// <summary>Lets the request and its acceptance arrive now, if nothing but their latency is in their way.</summary>
    private bool TryFinishHandshake()
    {
        if (_answer == Answer.None)
        {
            _network.World.Scheduler.Cancel(this);
            RequestArrived();
        }

        if (_answer != Answer.Acceptance || _back.IsCut)
        {
            return false;
        }

        _network.World.Scheduler.Cancel(this);
        AcceptanceArrived();
        return true;
    }

    private void Fail(Exception failure)
    {
        _network.World.Scheduler.Cancel(this);
        Leave();
        _process.Ledger.Remove(_entry);
        _clientEnd?.Abort();

        // The caller cannot distinguish an injected refusal from a port without a listener, but the reader of the trace must.
        bool isInjected = _fault == NetworkFault.ConnectRefused && failure is NetworkException { Error: NetworkError.Refused };
        string? reason = !_network.World.Trace.IsRecording ? null
            : isInjected ? $"connect to {_remote}: refused by an injected fault" : failure.Message;
        _network.World.Trace.Emit(TraceKind.ConnectFailed, _client.Machine, _id, text: reason);
        if (failure is NetworkException { Error: NetworkError.Refused })
        {
            // A connect that times out has waited, which is as good as a pause.
            _process.Rules?.CallEnds(_series, _caller, (GetType(), _remote.ToString()), _begunAt, failure);
        }

        _connecting.Fail(failure);
    }

    private void Leave()
    {
        if (HostNode?.List is not null)
        {
            _client.Remove(this);
            _there.EndConnect();
        }
    }

    private void After(long delayTicks) => _network.World.Scheduler.Schedule(this, delayTicks);
}
