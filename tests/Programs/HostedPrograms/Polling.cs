using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

/// <summary>A client that polls servers once per second, and describes the outcome of each poll by one letter.</summary>
internal static class Polling
{
    private const int Port = 7002;
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(300);

    /// <summary>Answers with its version, with <c>e</c> if its disk fails, or with <c>c</c> if its clock is wrong.</summary>
    public static async Task<int> ServeAsync(char version)
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        byte[] request = new byte[sizeof(long)];
        while (true)
        {
            using Socket client = await listener.AcceptSocketAsync();
            client.ReceiveTimeout = (int)Timeout.TotalMilliseconds;
            if (client.Receive(request, SocketFlags.None, out _) == request.Length)
            {
                bool isSkewed = (DateTime.UtcNow - new DateTime(BitConverter.ToInt64(request))).Duration() > TimeSpan.FromSeconds(10);
                client.Send([(byte)(isSkewed ? 'c' : TrySave() ? version : 'e')], SocketFlags.None, out _);
            }
        }
    }

    /// <summary>Prints each server's answers, with <c>n</c> for failing DNS, <c>t</c> for a timeout, <c>r</c> for other errors.</summary>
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

    private static bool TrySave()
    {
        try
        {
            using var file = new FileStream("/simgraph-polls", FileMode.Append, FileAccess.Write, FileShare.None, bufferSize: 0);
            file.Write(new byte[8192]);
            file.Flush(flushToDisk: true);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private static async Task<char> AskAsync(string host)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        byte[] answer = [(byte)'r'];
        try
        {
            await socket.ConnectAsync(await Dns.GetHostAddressesAsync(host).WaitAsync(timeout.Token), Port, timeout.Token);
            await socket.SendAsync(BitConverter.GetBytes(DateTime.UtcNow.Ticks), timeout.Token);
            await socket.ReceiveAsync(answer, timeout.Token);
            return (char)answer[0];
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            return failure is not SocketException error ? 't' : error.SocketErrorCode == SocketError.TryAgain ? 'n' : 'r';
        }
    }
}
