using System.Net;
using System.Net.Sockets;
using Grpc.Core;
using Grpc.Net.Client;

namespace KnownBugs;

/// <summary>
/// A client connects to a server that is sometimes down for seconds. A client that keeps retrying must eventually connect.
/// </summary>
internal static class GrpcStuckChannel
{
    private const int Port = 7001;
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    /// <summary>Only accepts connections: a channel counts as connected once TCP is, and the client makes no calls.</summary>
    public static async Task<int> ServeAsync()
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        var clients = new List<TcpClient>();
        while (true)
        {
            clients.Add(await listener.AcceptTcpClientAsync());
        }
    }

    public static async Task<int> ConnectAsync(string server)
    {
        for (int job = 0; job < 20; job++)
        {
            using var handler = new SocketsHttpHandler { ConnectTimeout = ConnectTimeout };
            using GrpcChannel channel = GrpcChannel.ForAddress(
                $"http://{server}:{Port}", new GrpcChannelOptions { HttpHandler = handler });
            DateTime start = DateTime.UtcNow;
            while (!await ConnectsAsync(channel))
            {
                if (DateTime.UtcNow - start > Timeout)
                {
                    Console.WriteLine($"not connected after {Timeout}: the channel stays in {channel.State}");
                    return 1;
                }

                await Task.Delay(Random.Shared.Next(500));
            }

            await Task.Delay(Random.Shared.Next(5000));
        }

        return 0;
    }

    private static async Task<bool> ConnectsAsync(GrpcChannel channel)
    {
        using var impatient = new CancellationTokenSource(Patience);
        try
        {
            await channel.ConnectAsync(impatient.Token);
            return true;
        }
        catch (Exception failure) when (failure is OperationCanceledException or RpcException)
        {
            return false;
        }
    }
}
