using System.Net;
using System.Net.Sockets;

namespace KnownBugs;

/// <summary>Serves each connection until its client disconnects.</summary>
internal static class TcpServer
{
    public static async Task<int> RunAsync(int port, Func<NetworkStream, Task> serve)
    {
        using var listener = new TcpListener(IPAddress.Any, port);
        listener.Start();
        while (true)
        {
            _ = ServeAsync(await listener.AcceptTcpClientAsync(), serve);
        }
    }

    private static async Task ServeAsync(TcpClient client, Func<NetworkStream, Task> serve)
    {
        using TcpClient owned = client;
        try
        {
            await serve(client.GetStream());
        }
        catch (IOException)
        {
            // The client has disconnected.
        }
        catch (Exception failure)
        {
            // This task is never awaited, and a protocol error must fail the run.
            Console.WriteLine(failure);
            Environment.Exit(1);
        }
    }
}
