using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using SimGraph.HostedPrograms.Oracle;

namespace SimGraph.HostedPrograms;

/// <summary>Socket behavior that needs two machines, or the end of a process.</summary>
internal static class Deliveries
{
    private const int Port = 80;

    /// <summary>Sends 60,000 bytes a second after a connection, and then ends as the argument says.</summary>
    public static int SendAndEnd(string how)
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        Socket client = listener.AcceptSocket();
        Thread.Sleep(1_000);
        client.Send(new byte[60_000]);
        if (how == "close")
        {
            client.Close();
        }
        else if (how == "linger")
        {
            long start = Stopwatch.GetTimestamp();
            client.LingerState = new LingerOption(enable: true, seconds: 2);
            client.Close();
            Console.WriteLine($"lingered {Stopwatch.GetElapsedTime(start).TotalSeconds:0} s");
        }

        if (how is "wait" or "linger")
        {
            Thread.Sleep(Timeout.Infinite);
        }

        return 0;
    }

    public static int Count(string[] hosts)
    {
        TcpClient[] clients = [.. hosts.Select(static host => new TcpClient(host, Port))];
        foreach ((string host, TcpClient client) in hosts.Zip(clients))
        {
            Outcome.Print(host, () => Connection.CountToEnd(client.Client));
            client.Dispose();
        }

        return 0;
    }

    public static int ListenOnLoopback()
    {
        using var listener = new TcpListener(IPAddress.Loopback, Port);
        using var datagrams = new UdpClient(new IPEndPoint(IPAddress.Loopback, Port));
        listener.Start();
        Thread.Sleep(Timeout.Infinite);
        return 0;
    }

    /// <summary>Fails, so that the run has a report.</summary>
    public static int TryToReach(string host)
    {
        IPAddress address = Dns.GetHostAddresses(host)[0];
        using Socket stream = Connection.Create(), local = Connection.Create(), foreign = Connection.Create();
        using var datagrams = new UdpClient(host, Port);
        local.Bind(Connection.AnyPort);
        Outcome.Print("tcp", () => stream.Connect(address, Port));
        Outcome.Print("udp", () => datagrams.Client.Send("a"u8) + datagrams.Client.Receive(new byte[1]));
        Outcome.Print("from loopback", () => local.Connect(address, Port));
        Outcome.Print("foreign bind", () => foreign.Bind(new IPEndPoint(address, Port)));
        return 1;
    }
}
