using System.Net;
using System.Net.Sockets;

namespace SimGraph.RealCluster.Proxy;

/// <summary>
/// Finds ports below the kernel's ephemeral range. Within that range, an outgoing connection could take a node's port while the node is
/// down.
/// </summary>
internal static class LoopbackPorts
{
    private const int First = 12_000;
    private const int Last = 32_000;

    public static IReadOnlyList<int> Free(int count)
    {
        var sockets = new List<Socket>();
        while (sockets.Count < count)
        {
            sockets.Add(Listen([]));
        }

        int[] ports = [.. sockets.Select(static socket => ((IPEndPoint)socket.LocalEndPoint!).Port)];
        sockets.ForEach(static socket => socket.Dispose());
        return ports;
    }

    /// <summary>Listens on a free port that is not in <paramref name="others"/>.</summary>
    public static Socket Listen(IReadOnlyList<int> others)
    {
        while (true)
        {
            int port = Random.Shared.Next(First, Last);
            if (!others.Contains(port) && TryListen(port) is { } listener)
            {
                return listener;
            }
        }
    }

    /// <summary>Returns null if the port is in use.</summary>
    public static Socket? TryListen(int port)
    {
        var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            listener.Bind(new IPEndPoint(IPAddress.Loopback, port));
            listener.Listen();
            return listener;
        }
        catch (SocketException)
        {
            listener.Dispose();
            return null;
        }
    }
}
