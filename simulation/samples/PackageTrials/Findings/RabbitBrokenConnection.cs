using System.Net;
using System.Net.Sockets;
using RabbitMQ.Client;

namespace PackageTrials.Findings;

/// <summary>RabbitMQ.Client with its default options, connected through a proxy that closes the connection.</summary>
internal static class RabbitBrokenConnection
{
    private const int Port = 5672;

    /// <summary>Recovery waits forever for the broker's first frame, despite HandshakeContinuationTimeout. Seed 1.</summary>
    public static async Task StallRecoveryAsync(string server)
    {
        using var proxy = new TcpListener(IPAddress.Loopback, Port);
        await using IConnection connection = await ConnectAndBreakAsync(proxy, server, lastBytes: []);
        using TcpClient unanswered = await proxy.AcceptTcpClientAsync();
        await Check.EndsWithinAsync(TimeSpan.FromMinutes(5), "an attempt to recover", proxy.AcceptTcpClientAsync);
    }

    /// <summary>A connection that ends in the last moments of its recovery is never recovered again. Seed 2.</summary>
    public static async Task MissRecoveryAsync(string server)
    {
        using var proxy = new TcpListener(IPAddress.Loopback, Port);
        await using IConnection connection = await ConnectAndBreakAsync(proxy, server, lastBytes: []);
        // Only widens the window: the end of the stream may also arrive together with the last reply of the recovery.
        connection.RecoverySucceededAsync += static (_, _) => Task.Delay(TimeSpan.FromSeconds(2));
        await ForwardForOneSecondAsync(proxy, server, lastBytes: []);
        await Check.EndsWithinAsync(TimeSpan.FromMinutes(5), "the wait for another recovery", proxy.AcceptTcpClientAsync);
    }

    /// <summary>If the stream ends within a frame, the client reads in a busy loop, and appears open until it writes. Seed 1.</summary>
    public static async Task SpinAsync(string server)
    {
        const byte StartOfHeartbeat = 8;
        using var proxy = new TcpListener(IPAddress.Loopback, Port);
        await using IConnection connection = await ConnectAndBreakAsync(proxy, server, lastBytes: [StartOfHeartbeat]);
        await Task.Delay(TimeSpan.FromSeconds(10));
        Check.That(!connection.IsOpen, "the connection is open 10 s after its end");
    }

    private static async Task<IConnection> ConnectAndBreakAsync(TcpListener proxy, string server, byte[] lastBytes)
    {
        proxy.Start();
        Task<IConnection> connecting = new ConnectionFactory { HostName = "127.0.0.1" }.CreateConnectionAsync();
        await ForwardForOneSecondAsync(proxy, server, lastBytes);
        return await connecting;
    }

    private static async Task ForwardForOneSecondAsync(TcpListener proxy, string server, byte[] lastBytes)
    {
        using TcpClient client = await proxy.AcceptTcpClientAsync();
        using var broker = new TcpClient();
        await broker.ConnectAsync(server, Port);
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(1));
        Task forwarding = Task.WhenAll(
            client.GetStream().CopyToAsync(broker.GetStream(), stop.Token),
            broker.GetStream().CopyToAsync(client.GetStream(), stop.Token));
        await forwarding.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await client.GetStream().WriteAsync(lastBytes);
    }
}
