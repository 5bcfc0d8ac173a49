// The program's calls only read and fill buffers; kernel tasks move the bytes over a connection of the simulated network. So every network
// fault reaches the program, as the corresponding Linux error.

using SimGraph.Hosting.Processes;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Sockets;

/// <summary>A TCP socket of a hosted program. Only the running thread accesses it.</summary>
internal sealed class TcpSocket(HostedProcess process, bool isV6) : StreamSocket(process, isV6)
{
    private const int BufferBytes = 64 * 1024;

    private readonly ReceivedBytes _received = new();
    private readonly ReceivedBytes _sending = new();
    private readonly AsyncSignal _hasRoom = new();
    private readonly AsyncSignal _hasBytes = new();
    private IListener? _listener;
    private Queue<StreamSocket>? _backlog;
    private Action? _stopReading;
    private bool _hasEnded;
    private bool _writesCompleted;

    public bool IsConnecting { get; private set; }

    public long BytesReceived { get; private set; }

    public override bool IsListening => _backlog is not null;

    public override int Available => _received.Length;

    public override bool CanRead => _received.Length > 0 || _hasEnded || Error != 0 || _backlog?.Count > 0;

    public override bool CanWrite => Error != 0 || (IsConnected && _sending.Length < BufferBytes);

    public override string ToString() => IsListening ? $"listening socket of port {LocalPort}"
        : $"socket of port {LocalPort}, connected to port {RemotePort}";

    public void Listen(IListener listener)
    {
        _listener = listener;
        _backlog = new Queue<StreamSocket>();
        Process.Kernel.Run("accept", AcceptAsync);
    }

    /// <summary>Marks the socket as listening, although another socket receives the connections to its port.</summary>
    public void ListenWithoutAccepting() => _backlog = new Queue<StreamSocket>();

    public override bool TryAccept(out StreamSocket? accepted)
    {
        accepted = null;
        return _backlog?.TryDequeue(out accepted) == true;
    }

    /// <summary>Starts connecting. <see cref="IsConnecting"/> becomes false when the attempt ends.</summary>
    public void Connect(uint address, int port, NetworkAddress target)
    {
        RemoteAddress = address;
        RemotePort = port;
        IsConnecting = true;
        Process.Kernel.Run("connect", token => ConnectAsync(target, token));
    }

    public override int Receive(Span<byte> target, bool peeks)
    {
        int count = _received.Take(target, peeks);
        if (count > 0 && !peeks)
        {
            _hasRoom.Set();
        }

        return count;
    }

    public override int Send(ReadOnlySpan<byte> bytes)
    {
        ReadOnlySpan<byte> taken = bytes[..Math.Min(bytes.Length, Math.Max(0, BufferBytes - _sending.Length))];
        if (!taken.IsEmpty)
        {
            _sending.Add(taken);
            _hasBytes.Set();
        }

        return taken.Length;
    }

    public override void CompleteWrites()
    {
        _writesCompleted = true;
        _hasBytes.Set();
    }

    public override void EndReading()
    {
        _hasEnded = true;
        RaiseEvents(SocketEvents.Read | SocketEvents.ReadClosed);
    }

    public override void Close()
    {
        if (IsClosed)
        {
            return;
        }

        IsClosed = true;
        Watch = null;
        Process.Descriptors.Ports.Release(this);
        _stopReading?.Invoke();
        CompleteWrites();
        if (_listener is { } listener)
        {
            Process.Kernel.Run("close", async _ => await listener.DisposeAsync());
            foreach (StreamSocket waiting in _backlog!)
            {
                waiting.Close();
            }
        }
    }

    private async Task AcceptAsync(CancellationToken cancellationToken)
    {
        while (!IsClosed)
        {
            IConnection connection;
            try
            {
                connection = await _listener!.AcceptAsync(cancellationToken);
            }
            catch (ObjectDisposedException)
            {
                return;
            }
            catch (NetworkException)
            {
                // As with accept(2), the next attempt may succeed.
                continue;
            }

            var accepted = new TcpSocket(Process, IsV6) { LocalAddress = LocalAddress, LocalPort = LocalPort };
            accepted.RemoteAddress = MachineAddresses.Of(Process.Machine.World, connection.RemoteAddress.Host) ?? 0;
            accepted.RemotePort = connection.RemoteAddress.Port;
            accepted.Enter(connection);
            _backlog!.Enqueue(accepted);
            RaiseEvents(SocketEvents.Read);
        }
    }

    private async Task ConnectAsync(NetworkAddress target, CancellationToken cancellationToken)
    {
        try
        {
            IConnection connection = await Begin(() => Process.Platform.Network.ConnectAsync(target, cancellationToken));
            LocalPort = connection.LocalAddress.Port;
            Enter(connection);
            RaiseEvents(SocketEvents.Write);
        }
        catch (NetworkException failure)
        {
            IsConnecting = false;
            Break(ErrorOf(failure.Error));
        }
    }

    private void Enter(IConnection connection)
    {
        IsConnecting = false;
        IsConnected = true;
        Process.Kernel.Run("socket", token => ServeAsync(connection, token));
    }

    private async Task ServeAsync(IConnection connection, CancellationToken cancellationToken)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        _stopReading = stopping.Cancel;
        if (IsClosed)
        {
            stopping.Cancel();
        }

        Task reading = ReadAsync(connection, stopping.Token);
        await WriteAsync(connection, cancellationToken);
        await reading;
        _stopReading = null;
        if (IsClosed && _received.Length > 0)
        {
            // Closing with unread data resets the connection.
            connection.Abort();
        }

        await connection.DisposeAsync();
    }

    private async Task ReadAsync(IConnection connection, CancellationToken cancellationToken)
    {
        byte[] buffer = new byte[BufferBytes];
        try
        {
            while (true)
            {
                int count = await connection.ReadAsync(buffer, cancellationToken);
                if (count == 0)
                {
                    EndReading();
                    return;
                }

                _received.Add(buffer.AsSpan(0, count));
                BytesReceived += count;
                RaiseEvents(SocketEvents.Read);
                while (_received.Length >= BufferBytes)
                {
                    await _hasRoom.WaitAsync(cancellationToken);
                }
            }
        }
        catch (NetworkException failure)
        {
            Break(ErrorOf(failure.Error));
        }
        catch (OperationCanceledException)
        {
            // The socket is closed.
        }
    }

    private async Task WriteAsync(IConnection connection, CancellationToken cancellationToken)
    {
        byte[] buffer = new byte[BufferBytes];
        try
        {
            while (true)
            {
                int count = _sending.Take(buffer);
                if (count > 0)
                {
                    await Begin(() => connection.WriteAsync(buffer.AsMemory(0, count), cancellationToken));
                    RaiseEvents(SocketEvents.Write);
                }
                else if (_writesCompleted)
                {
                    connection.CompleteWrites();
                    return;
                }
                else
                {
                    await _hasBytes.WaitAsync(cancellationToken);
                }
            }
        }
        catch (NetworkException failure)
        {
            Break(ErrorOf(failure.Error));
        }
    }

    // The network draws its faults when a call begins. Local connections get none, because libraries use them to wake their threads.
    private T Begin<T>(Func<T> call)
    {
        if (!MachineAddresses.IsLoopback(RemoteAddress) && RemoteAddress != MachineAddresses.Of(Process.Machine))
        {
            return call();
        }

        SimulatedNetwork network = Process.Machine.World.Network;
        NetworkFaultOptions faults = network.FaultOptions;
        network.FaultOptions = NetworkFaultOptions.None;
        try
        {
            return call();
        }
        finally
        {
            network.FaultOptions = faults;
        }
    }

    private void Break(int error)
    {
        if (IsClosed)
        {
            return;
        }

        Error = error;
        _hasEnded = true;
        RaiseEvents(SocketEvents.Read | SocketEvents.Write | SocketEvents.Error | SocketEvents.Close);
    }

    private static int ErrorOf(NetworkError error) => error switch
    {
        NetworkError.Refused => ErrorNumber.ConnectionRefused,
        NetworkError.Unreachable => ErrorNumber.HostUnreachable,
        NetworkError.AddressInUse => ErrorNumber.AddressInUse,
        _ => ErrorNumber.ConnectionReset,
    };
}
