using System.Net;
using System.Net.Sockets;
using Xunit;

namespace StopTests;

/// <summary>The peer of each test answers until the end, so only a fault shows the defect.</summary>
public sealed class Peers
{
    [Fact]
    public Task Dials_again_without_its_token() => UseAsync(new Link { DialsWithToken = false });

    [Fact]
    public Task Awaits_a_farewell_for_ever() => UseAsync(new Link { FarewellLimit = Timeout.InfiniteTimeSpan });

    [Fact]
    public Task Awaits_a_farewell_for_a_while() => UseAsync(new Link());

    [Fact]
    public void Wakes_its_thread_through_a_pair_of_sockets() => new SocketPoller().Dispose();

    [Fact]
    public async Task Farewell_that_throws()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var beacon = new Beacon((IPEndPoint)listener.LocalEndpoint);
        await beacon.DisposeAsync();
    }

    private static async Task UseAsync(Link link)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await link.StartAsync((IPEndPoint)listener.LocalEndpoint);
        using Socket peer = await listener.AcceptSocketAsync();
        Task echo = EchoAsync(peer);
        await Task.Delay(100);
        await link.StopAsync();
        await echo;
    }

    private static async Task EchoAsync(Socket peer)
    {
        await peer.ReceiveAsync(new byte[1]);
        await peer.SendAsync(new byte[1]);
    }
}

/// <summary>Its disposal skips the timer if the farewell fails.</summary>
internal sealed class Beacon : IAsyncDisposable
{
    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly Timer _timer = new(static _ => { }, null, 1000, 1000);

    public Beacon(IPEndPoint server) => _socket.Connect(server);

    public async ValueTask DisposeAsync()
    {
        await _socket.SendAsync(new byte[1]);
        await _timer.DisposeAsync();
        _socket.Dispose();
    }
}

/// <summary>Dials again when its connection ends. Its stop sends a byte, and awaits the answer.</summary>
internal sealed class Link
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _farewell = new();
    private Socket? _socket;
    private Task _loop = Task.CompletedTask;

    public bool DialsWithToken { get; init; } = true;

    public TimeSpan FarewellLimit { get; init; } = TimeSpan.FromSeconds(2);

    public async Task StartAsync(IPEndPoint server)
    {
        _socket = await DialAsync(server, _stop.Token);
        _loop = KeepAsync(server);
    }

    public async Task StopAsync()
    {
        if (_socket is { } socket)
        {
            await socket.SendAsync(new byte[1]);
            await Task.WhenAny(_farewell.Task, Task.Delay(FarewellLimit));
        }

        await _stop.CancelAsync();
        await _loop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _socket?.Dispose();
    }

    private static async Task<Socket> DialAsync(IPEndPoint server, CancellationToken cancellation)
    {
        while (true)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            try
            {
                await socket.ConnectAsync(server, cancellation);
                return socket;
            }
            catch (SocketException)
            {
                socket.Dispose();
                await Task.Delay(1000, cancellation);
            }
        }
    }

    private async Task KeepAsync(IPEndPoint server)
    {
        while (await _socket!.ReceiveAsync(new byte[1], _stop.Token) == 0)
        {
            _socket.Dispose();
            _socket = null;
            _socket = await DialAsync(server, DialsWithToken ? _stop.Token : CancellationToken.None);
        }

        _farewell.SetResult();
    }
}

internal sealed class SocketPoller : IDisposable
{
    private readonly Socket _writer = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly Thread _thread;

    public SocketPoller()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _writer.Connect(listener.LocalEndpoint);
        Socket reader = listener.AcceptSocket();
        _thread = new Thread(() =>
        {
            using (reader)
            {
                reader.Receive(new byte[1]);
            }
        });
        _thread.Start();
    }

    public void Dispose()
    {
        _writer.Send(new byte[1]);
        _thread.Join();
        _writer.Dispose();
    }
}
