using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

internal static class Datagrams
{
    private const int Port = 26_001;

    public static async Task<int> UseLoopbackAsync()
    {
        var address = new IPEndPoint(IPAddress.Loopback, Port);
        using var server = new UdpClient(address);
        using var client = new UdpClient(new IPEndPoint(IPAddress.Loopback, Port + 1));
        using var second = new UdpClient();
        SocketErrors.Print("second bind", () => second.Client.Bind(address));
        UseBlockingCalls(server.Client, client.Client, address);

        Task<SocketReceiveMessageFromResult> pending = server.Client.ReceiveMessageFromAsync(new byte[2], address);
        client.Connect(address);
        await client.SendAsync(new byte[5]);
        SocketReceiveMessageFromResult message = await pending;
        Console.WriteLine($"{message.ReceivedBytes} bytes to {message.PacketInformation.Address}: {message.SocketFlags}");

        using var stranger = new UdpClient(new IPEndPoint(IPAddress.Loopback, Port + 2));
        await stranger.SendAsync(new byte[1], (IPEndPoint)message.RemoteEndPoint);
        await server.SendAsync(new byte[7], (IPEndPoint)message.RemoteEndPoint);
        Console.WriteLine($"connected: {(await client.ReceiveAsync()).Buffer.Length} bytes");
        server.Close();
        await client.SendAsync(new byte[1]);
        SocketErrors.Print("closed port", () => client.Client.Receive(new byte[1]));

        using var dual = new Socket(SocketType.Dgram, ProtocolType.Udp);
        dual.Bind(address);
        pending = dual.ReceiveMessageFromAsync(new byte[2], dual.LocalEndPoint!);
        await client.SendAsync(new byte[1]);
        Console.WriteLine($"dual mode: {(await pending).RemoteEndPoint}");

        Task blocked = Task.Run(() => SocketErrors.Print("disposed", () => second.Client.Receive(new byte[1])));
        await Task.Delay(500);
        second.Client.Close();
        await blocked;
        return 0;
    }

    public static async Task<int> PrintNumbersAsync()
    {
        using var socket = new UdpClient(Port);
        while (true)
        {
            Console.WriteLine($"{BitConverter.ToInt32((await socket.ReceiveAsync()).Buffer)}");
        }
    }

    public static int SendNumbers(string host)
    {
        using var socket = new UdpClient { EnableBroadcast = true };
        for (int i = 0; i < 500; i++)
        {
            socket.Send(BitConverter.GetBytes(i), host, Port);
            Thread.Sleep(50);
        }

        return 0;
    }

    private static void UseBlockingCalls(Socket server, Socket client, IPEndPoint address)
    {
        byte[] buffer = new byte[10];
        server.ReceiveTimeout = 100;
        SocketErrors.Print("silence", () => server.Receive(buffer));
        SocketErrors.Print("too long", () => client.SendTo(new byte[65_508], address));
        client.SendTo("abc"u8, address);
        client.SendTo(ReadOnlySpan<byte>.Empty, address);
        EndPoint from = address;
        Console.WriteLine($"peeked {server.Receive(buffer, SocketFlags.Peek)} of {server.Available}");
        Console.WriteLine($"{server.ReceiveFrom(buffer, ref from)} and {server.ReceiveFrom(buffer, ref from)} bytes from {from}");
    }
}
