using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

internal static class Loopback
{
    /// <summary>Sends a byte to itself and back.</summary>
    public static async Task<int> SendAsync()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 80);
        listener.Start();
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(IPAddress.Loopback, 80);
        using Socket server = await listener.AcceptSocketAsync();
        byte[] one = [1];
        await client.SendAsync(one);
        await server.ReceiveAsync(one);
        await server.SendAsync(one);
        return await client.ReceiveAsync(one) == 1 ? 0 : 1;
    }
}
