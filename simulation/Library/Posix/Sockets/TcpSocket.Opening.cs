using SimGraph.Posix.Faults;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Posix.Sockets;

/// <content>Binding, listening and connecting.</content>
internal sealed partial class TcpSocket
{
    private bool _owesConnectResult;

    // A shutdown between a failed connect and the call that reports it leaves a socket that cannot connect again.
    private bool _isSpent;

    // A port that the kernel has chosen is free again when the connection has failed or ended.
    private int _askedPort;

    public int Bind(ReadOnlySpan<byte> address)
    {
        (uint host, int port) = SocketAddress.Read(address);
        int error = !MachineAddresses.CanBind(Process.Machine, host) ? ErrorNumber.AddressNotAvailable
            : LocalPort != 0 && (_askedPort != 0 || !IsConnected || HasPeerAddress) ? ErrorNumber.InvalidArgument
            : Process.Ports.IsInUse(this, host, port) ? Refuse(ErrorNumber.AddressInUse, $"port {port} is already in use")
            : 0;
        if (error == 0)
        {
            (LocalAddress, LocalPort, _askedPort) = (host, port, port);
            Autobind();
        }

        return error;
    }

    public override int Listen(int backlog)
    {
        // A socket that has ever begun a connection cannot listen.
        if (Causes is not null)
        {
            return ErrorNumber.InvalidArgument;
        }

        Autobind();
        if (!IsListening)
        {
            if (Process.Ports.IsInUse(this, LocalAddress, LocalPort))
            {
                return ErrorNumber.AddressInUse;
            }

            Process.Ports.Add(this);
            Process.Shared.Traffic.OnListen(Process.Machine, LocalPort);
        }

        (_backlogLimit, _isReset, Error) = (LimitOf(backlog), false, 0);
        return 0;
    }

    /// <summary>
    /// Starts connecting, and returns EINPROGRESS. <see cref="IsConnecting"/> becomes false when the attempt ends, and the next call
    /// returns its result.
    /// </summary>
    public int Connect(ReadOnlySpan<byte> address)
    {
        if (_isSpent)
        {
            return ErrorNumber.InvalidArgument;
        }

        if (_owesConnectResult && !IsConnecting)
        {
            _owesConnectResult = false;
            if (_isReset)
            {
                StartAnew();
            }

            return Error != 0 ? TakeError() : IsConnected ? 0 : ErrorNumber.ConnectionAborted;
        }

        (uint host, int port) = SocketAddress.ReadTarget(address);
        int error = IsConnected || IsListening ? ErrorNumber.AlreadyConnected
            : IsConnecting ? ErrorNumber.AlreadyInProgress
            : !CanReach(host) ? ErrorNumber.InvalidArgument
            : 0;
        if (error != 0 || MachineAddresses.Find(Process.Machine, host, port) is not { } target)
        {
            return error != 0 ? error : Refuse(
                ErrorNumber.HostUnreachable,
                $"no simulated machine has the address {host >> 24}.{(byte)(host >> 16)}.{(byte)(host >> 8)}.{(byte)host}");
        }

        if (MachineAddresses.IsLoopback(host) && Process.Shared.PublishedPorts(Process.Machine, port) is { } published)
        {
            target = new NetworkAddress(published.Server.Name, published.Port);
        }

        Autobind();
        (LocalAddress, RemoteAddress, RemotePort) = (SourceFor(host), host, port);
        (IsConnecting, _isReset, _owesConnectResult) = (true, false, true);
        Causes = new ConnectionCauses(Process.Causes, Process.Machine.World.FindMachine(target.Host)!, isClient: true);
        Causes.OnConnect(Opener);
        Process.Kernel.Run("connect", token => ConnectAsync(target, token));
        return ErrorNumber.InProgress;
    }

    public override int Shutdown(bool reads, bool writes)
    {
        // Without a connection, the call takes effect although it fails.
        if (!IsListening && !IsConnecting)
        {
            int error = HasPeerAddress ? 0 : ErrorNumber.NotConnected;
            (_isSpent, _owesConnectResult) = (_isSpent || (_owesConnectResult && !HasPeerAddress), false);
            base.Shutdown(reads, writes);
            return error;
        }

        // Programs use shutdown to wake a blocked accept or connect.
        if (IsConnecting || reads)
        {
            Disconnect();
        }

        return 0;
    }

    /// <summary>Adds a connection to the backlog. Its socket inherits the options of this one.</summary>
    public void Admit(SimulatedConnection connection)
    {
        // A client of IPlatform.Network has no route.
        Machine client = connection.Outgoing.Receiver.Host.Machine;
        TcpRoute route = connection.Route as TcpRoute ?? new(client, MachineAddresses.Of(client), MachineAddresses.Of(Process.Machine));
        var accepted = new TcpSocket(Process, IsV6)
        {
            LocalAddress = route.Target,
            LocalPort = LocalPort,
            RemoteAddress = route.Source,
            RemotePort = connection.RemoteAddress.Port,
            Linger = Linger,
            ReceiveTimeout = ReceiveTimeout,
            SendTimeout = SendTimeout,
            _isInBacklog = true,
            _turns = route.Turns,
            Causes = new ConnectionCauses(Process.Causes, client, isClient: false),
        };
        foreach ((SocketOption option, int value) in Options)
        {
            accepted.Options.Add(option, value);
        }

        accepted.Enter(connection);
        _backlog.Enqueue(accepted);
        RaiseEvents(SocketEvents.Read);
    }

    protected override bool TryAccept(out StreamSocket? accepted)
    {
        _backlog.TryDequeue(out TcpSocket? next);
        next?._isInBacklog = false;
        return (accepted = next) is not null;
    }

    private void StartAnew()
    {
        _connection?.CloseSocket();
        (_connection, LocalPort) = (null, _askedPort);
        IsConnected = _isReset = _hasEnded = _readsCompleted = _writesCompleted = _hasSentEnd = false;
    }

    private int Refuse(int error, string reason)
    {
        Process.Explain(reason);
        Process.Causes.Results?.OnFailure(cause: null);
        return error;
    }

    // The simulated network cannot assign a port to a socket that binds to port 0 before it listens, so the port is allocated here.
    private void Autobind() => LocalPort = LocalPort != 0 ? LocalPort : Process.Machine.World.Network.HostOf(Process.Machine).TakePort();

    private async Task ConnectAsync(NetworkAddress target, CancellationToken cancellationToken)
    {
        using var cancelling = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        _cancelConnect = cancelling.Cancel;
        try
        {
            if (IsConnecting)
            {
                var connection = (SimulatedConnection)await BeginConnect(target).RunAsync(cancelling.Token);
                if (IsConnecting)
                {
                    Enter(connection);
                    connection.Outgoing.DeliverLocally();
                }
                else
                {
                    connection.Abort();
                }
            }
        }
        catch (NetworkException failure)
        {
            _turns?.Traffic.CountFailedConnect(target.Port);
            (IsConnecting, LocalPort) = (false, _askedPort);
            Break(failure.Error == NetworkError.Refused ? ErrorNumber.ConnectionRefused : ErrorNumber.HostUnreachable);
        }
        catch (OperationCanceledException)
        {
            // The socket is closed.
        }
        finally
        {
            _cancelConnect = null;
        }
    }

    private ConnectAttempt BeginConnect(NetworkAddress target)
    {
        using var spared = new SparedFaults(this);
        Machine machine = Process.Machine;
        FaultMark? earlier = Process.Shared.Causes.Latest;
        ConnectAttempt attempt = machine.World.Network.BeginConnect(machine.Process!, target, target, LocalPort)!;
        Causes!.OnStruck(Process.Shared.Causes.Latest == earlier ? null : Process.Shared.Causes.Latest);
        Machine server = Causes.Peer.Machine;
        _turns = new(Process.Shared.Traffic.Between(machine, server)) { Tap = Process.CreateTap?.Invoke(server, target.Port) };

        // The server of a published port sees a client on another machine.
        attempt.Route = server != machine && MachineAddresses.IsLoopback(RemoteAddress)
            ? new TcpRoute(machine, MachineAddresses.Of(machine), MachineAddresses.Of(server), _turns)
            : new TcpRoute(machine, LocalAddress, RemoteAddress, _turns);
        return attempt;
    }

    private void Enter(SimulatedConnection connection)
    {
        (IsConnecting, IsConnected, _isBlocked) = (false, true, true);
        _connection = connection;
        Causes!.OnEstablished(connection);
        _keepAlive = new KeepAlive(this, connection);
        connection.Socket = this;
        _keepAlive.OnTraffic();
        OnChanged();
    }

    private void StopOpening()
    {
        IsConnecting = false;
        _cancelConnect?.Invoke();
        if (IsListening)
        {
            Process.Ports.Remove(this);
            _backlogLimit = null;
            while (_backlog.TryDequeue(out TcpSocket? waiting))
            {
                waiting.Close();
            }
        }
    }
}
