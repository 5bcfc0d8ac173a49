using System.Net;
using System.Net.Sockets;
using static SimGraph.HostedPrograms.Oracle.Connection;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

internal static class UdpCases
{
    public static void DatagramsKeepTheirBoundaries()
    {
        using Socket server = Bound(), client = Bound();
        byte[] buffer = new byte[10];
        EndPoint from = AnyPort;
        client.SendTo("abc"u8, server.LocalEndPoint!);
        client.SendTo(ReadOnlySpan<byte>.Empty, server.LocalEndPoint!);
        Print("peek", () => (server.Receive(buffer, SocketFlags.Peek), server.Available));
        Print("receive", () => (server.ReceiveFrom(buffer, ref from), server.ReceiveFrom(buffer, ref from)));
        Print("sender", () => from.Equals(client.LocalEndPoint));
    }

    public static void Errors()
    {
        using Socket server = Bound(), second = new(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        server.ReceiveTimeout = 10;
        Print("second bind", () => second.Bind(server.LocalEndPoint!));
        Print("silence", () => server.Receive(new byte[1]));
        Print("too long", () => server.SendTo(new byte[65_508], server.LocalEndPoint!));
        Print("no peer", () => server.Send("a"u8));
        Print("listen", () => server.Listen());
        Print("readiness", () => ReadinessOf(server));
    }

    public static async Task ALongDatagramIsTruncated()
    {
        using Socket server = Bound(), client = Bound();
        Task<SocketReceiveMessageFromResult> pending = server.ReceiveMessageFromAsync(new byte[2], AnyPort);
        await client.SendToAsync(new byte[5], server.LocalEndPoint!);
        SocketReceiveMessageFromResult message = await pending;
        Console.WriteLine($"{message.ReceivedBytes} bytes to {message.PacketInformation.Address}: {message.SocketFlags}");
        Print("rest", () => server.Available);
    }

    public static void AConnectedSocketRefusesOtherSenders()
    {
        using Socket server = Bound(), client = Bound(), stranger = Bound();
        client.Connect(server.LocalEndPoint!);
        stranger.Connect(client.LocalEndPoint!);
        stranger.Send(new byte[1]);
        Print("stranger", () => stranger.Receive(new byte[1]));
        server.SendTo(new byte[7], client.LocalEndPoint!);
        Print("peer", () => client.Receive(new byte[10]));
    }

    public static async Task DualMode()
    {
        using Socket client = Bound(), dual = new(SocketType.Dgram, ProtocolType.Udp), plain = Bound();
        dual.Bind(AnyPort);
        Task<SocketReceiveMessageFromResult> pending = dual.ReceiveMessageFromAsync(new byte[2], dual.LocalEndPoint!);
        await client.SendToAsync(new byte[1], new IPEndPoint(IPAddress.Loopback, ((IPEndPoint)dual.LocalEndPoint!).Port));
        Console.WriteLine(((IPEndPoint)(await pending).RemoteEndPoint).Address);
        using Socket second = new(SocketType.Dgram, ProtocolType.Udp);
        Print("port of an IPv4 socket", () => second.Bind(plain.LocalEndPoint!));
    }

    public static void DisposeEndsAReceive()
    {
        using Socket socket = Bound();
        DisposeDuring("receive", socket, () => socket.Receive(new byte[1]));
    }

    private static Socket Bound()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(AnyPort);
        return socket;
    }
}
