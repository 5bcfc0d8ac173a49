using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

/// <summary>A client that polls servers once per second, and describes the outcome of each poll by one letter.</summary>
internal static class Polling
{
    private const int Port = 7002;
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(300);

    /// <summary>Flushes a file, and answers with its version.</summary>
    public static async Task<int> ServeAsync(char version)
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        byte[] request = new byte[1];
        while (true)
        {
            using Socket client = await listener.AcceptSocketAsync();
            client.ReceiveTimeout = (int)Timeout.TotalMilliseconds;
            if (client.Receive(request, SocketFlags.None, out _) == request.Length)
            {
                Save();
                client.Send([(byte)version], SocketFlags.None, out _);
            }
        }
    }

    /// <summary>Prints each server's answers, with <c>t</c> for a timeout and <c>r</c> for other errors.</summary>
    public static async Task<int> PollAsync(int rounds, string[] hosts)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        string[] outcomes = [.. hosts.Select(static host => $"{host} ")];
        for (int round = 0; round < rounds && await timer.WaitForNextTickAsync(); round++)
        {
            outcomes = [.. outcomes.Zip(await Task.WhenAll(hosts.Select(AskAsync)), static (before, next) => before + next)];
        }

        Array.ForEach(outcomes, Console.WriteLine);
        return 0;
    }

    private static void Save()
    {
        using var file = new FileStream("/simgraph-polls", FileMode.Append, FileAccess.Write, FileShare.None, bufferSize: 0);
        file.Write(new byte[8192]);
        file.Flush(flushToDisk: true);
    }

    private static async Task<char> AskAsync(string host)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        byte[] answer = [(byte)'r'];
        try
        {
            await socket.ConnectAsync(await Dns.GetHostAddressesAsync(host).WaitAsync(timeout.Token), Port, timeout.Token);
            await socket.SendAsync(new byte[1], timeout.Token);
            await socket.ReceiveAsync(answer, timeout.Token);
            return (char)answer[0];
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            return failure is SocketException ? 'r' : 't';
        }
    }
}
