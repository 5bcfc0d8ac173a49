using System.Net;
using System.Net.Sockets;
using System.Text;

namespace SimGraph.Tests.Regression.Databases;

/// <summary>Forwards one connection to a local server, and resets it in place of the first message that contains a word.</summary>
internal sealed class ResettingRelay(int serverPort, string word) : IDisposable
{
    private readonly TcpListener _listener = Listen();

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public void Run()
    {
        using Socket client = _listener.AcceptSocket(), server = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        client.LingerState = new LingerOption(enable: true, seconds: 0);
        server.Connect(IPAddress.Loopback, serverPort);
        byte[] buffer = new byte[1 << 16];
        while (true)
        {
            List<Socket> ready = [client, server];
            Socket.Select(ready, null, null, Timeout.InfiniteTimeSpan);
            Span<byte> message = buffer.AsSpan(0, ready[0].Receive(buffer));
            if (message.IsEmpty || Encoding.Latin1.GetString(message).Contains(word, StringComparison.Ordinal))
            {
                return;
            }

            (ready[0] == client ? server : client).Send(message);
        }
    }

    public void Dispose() => _listener.Dispose();

    private static TcpListener Listen()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return listener;
    }
}
