using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

/// <summary>A server that saves each order before it answers, and a client that retries. An order is one byte.</summary>
internal static class Orders
{
    private const int Port = 7001;
    private const int TimeoutMilliseconds = 1_000;

    /// <summary>Answers each order with the number of saved orders.</summary>
    public static int Serve(string path)
    {
        using var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write);
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        byte[] order = new byte[1];
        while (true)
        {
            using Socket client = listener.AcceptSocket();
            client.ReceiveTimeout = TimeoutMilliseconds;
            if (client.Receive(order, SocketFlags.None, out _) == 1)
            {
                long saved = RandomAccess.GetLength(file);
                RandomAccess.Write(file, order, saved);
                RandomAccess.FlushToDisk(file);
                client.Send([(byte)(saved + 1)], SocketFlags.None, out _);
                client.Receive(order, SocketFlags.None, out _);
            }
        }
    }

    /// <summary>Prints the answer to each attempt.</summary>
    public static int Place(string host, int count)
    {
        for (int order = 1; order <= count; order++)
        {
            while (!TryPlace(host, (byte)order))
            {
                Console.WriteLine($"{order} failed");
                Thread.Sleep(TimeoutMilliseconds);
            }
        }

        return 0;
    }

    private static bool TryPlace(string host, byte order)
    {
        try
        {
            using var client = new TcpClient(host, Port) { ReceiveTimeout = TimeoutMilliseconds };
            client.GetStream().WriteByte(order);
            int saved = client.GetStream().ReadByte();
            if (saved > 0)
            {
                Console.WriteLine($"{order} saved as {saved}");
            }

            return saved > 0;
        }
        catch (Exception failure) when (failure is SocketException or IOException)
        {
            return false;
        }
    }
}
