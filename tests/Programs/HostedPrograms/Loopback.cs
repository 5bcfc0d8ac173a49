using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

internal static class Loopback
{
    /// <summary>Sends a byte over loopback and back, and checks that TCP_INFO counts it.</summary>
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
        byte[] info = new byte[136];
        server.GetRawSocketOption(optionLevel: 6, optionName: 11, info);
        return await client.ReceiveAsync(one) == 1 && BitConverter.ToInt64(info, 128) == 1 ? 0 : 1;
    }

    /// <summary>Ignores the end of a stream, and reads until a timeout.</summary>
    public static int ReadPastEnd()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        client.Connect(listener.LocalEndpoint);
        listener.AcceptSocket().Dispose();
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(1));
        int bytes = 0;
        while (!timeout.IsCancellationRequested)
        {
            bytes += client.Receive(new byte[1]);
        }

        Console.WriteLine($"timed out after {bytes} bytes");
        return 0;
    }

    /// <summary>Not a case of the differential suite, because a busy kernel may defer a delivery.</summary>
    public static int PrintReadiness()
    {
        using Socket listener = Oracle.Connection.Listen(), client = Oracle.Connection.Create();
        client.Connect(listener.LocalEndPoint!);
        Console.WriteLine($"connection {listener.Poll(0, SelectMode.SelectRead)}");
        using Socket server = listener.Accept();
        client.Send(new byte[3]);
        Console.WriteLine($"bytes {server.Available}");
        server.Shutdown(SocketShutdown.Send);
        Console.WriteLine($"end {client.Poll(0, SelectMode.SelectRead)}");
        using var datagrams = new UdpClient(Oracle.Connection.AnyPort);
        datagrams.Client.SendTo(new byte[2], datagrams.Client.LocalEndPoint!);
        Console.WriteLine($"datagram {datagrams.Available}");
        return 0;
    }
}
