using System.Net.Sockets;
using static SimGraph.HostedPrograms.Oracle.Connection;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

internal static class TcpTransferCases
{
    public static async Task ALargeStreamIsIntact()
    {
        using var pair = new Connection();
        byte[] sent = new byte[2_000_000];
        new Random(1).NextBytes(sent);
        Task sending = pair.Client.SendAsync(sent);
        byte[] received = new byte[sent.Length];
        await using var stream = new NetworkStream(pair.Server);
        await stream.ReadExactlyAsync(received);
        await sending;
        Console.WriteLine(sent.AsSpan().SequenceEqual(received));
    }

    public static void PeekAndAvailable()
    {
        using var pair = new Connection();
        byte[] buffer = new byte[10];
        Print("idle", () => (pair.Server.Available, ReadinessOf(pair.Server)));
        pair.Client.Send("abcde"u8);
        Print("peek", () => (pair.Server.Receive(buffer.AsSpan(0, 3), SocketFlags.Peek), (char)buffer[0]));
        Print("pending", () => (pair.Server.Available, ReadinessOf(pair.Server)));
        Print("receive", () => (pair.Server.Receive(buffer.AsSpan(0, 2)), pair.Server.Available));
        Print("rest", () => (pair.Server.Receive(buffer), (char)buffer[0]));
    }

    public static void SeveralBuffers()
    {
        using var pair = new Connection();
        byte[] first = new byte[2], second = new byte[5];
        Print("send", () => pair.Client.Send(["a"u8.ToArray(), Array.Empty<byte>(), "bcd"u8.ToArray()]));
        pair.Client.Shutdown(SocketShutdown.Send);
        Print("peek", () => (pair.Server.Receive([first, second], SocketFlags.Peek), Convert.ToHexString([.. first, .. second])));
        Print("receive", () => (pair.Server.Receive([first, second]), Convert.ToHexString([.. first, .. second])));
    }

    public static async Task AZeroByteReceiveWaitsForData()
    {
        using var pair = new Connection();
        Task<int> pending = pair.Server.ReceiveAsync(Memory<byte>.Empty).AsTask();
        Print("complete without data", () => pending.IsCompleted);
        Print("empty send", () => pair.Client.Send(ReadOnlySpan<byte>.Empty));
        pair.Client.Send("ab"u8);
        Console.WriteLine($"{await pending} of {pair.Server.Available}");
        Print("blocking", () => pair.Server.Receive(Span<byte>.Empty));
    }

    public static void Timeouts()
    {
        using var pair = new Connection();
        pair.Client.ReceiveTimeout = pair.Client.SendTimeout = 10;
        Print("receive", () => pair.Client.Receive(new byte[1]));
        Print("send", () =>
        {
            for (byte[] block = new byte[100_000]; ;)
            {
                pair.Client.Send(block);
            }
        });
        Print("values", () => (pair.Client.ReceiveTimeout, pair.Client.SendTimeout));
    }

    public static void NonBlockingCalls()
    {
        using var pair = new Connection();
        using Socket listener = Listen();
        pair.Client.Blocking = listener.Blocking = false;
        Print("receive", () => pair.Client.Receive(new byte[1]));
        Print("accept", listener.Accept);
        Print("connected", () => pair.Client.Connected);
    }

    public static void SelectReturnsTheReadySockets()
    {
        using Connection quiet = new(), busy = new();
        using Socket listener = Listen();
        List<Socket> readable = [quiet.Server, busy.Server, listener];
        Socket.Select(readable, null, null, microSeconds: 1_000);
        Print("after the timeout", () => readable.Count);
        busy.Client.Send("a"u8);
        readable = [quiet.Server, busy.Server, listener];
        Socket.Select(readable, null, null, microSeconds: -1);
        Print("readable", () => readable.SequenceEqual([busy.Server]));
        List<Socket> writable = [quiet.Server, listener], failed = [quiet.Server];
        Socket.Select(null, writable, failed, microSeconds: -1);
        Print("writable and failed", () => (writable.Count, failed.Count));
    }

    public static async Task CancelledCallsLeaveTheSocketUsable()
    {
        using var pair = new Connection();
        using Socket listener = Listen(), client = Create();
        using var cancellation = new CancellationTokenSource();
        Task receiving = pair.Server.ReceiveAsync(new byte[1], cancellation.Token).AsTask();
        Task accepting = listener.AcceptAsync(cancellation.Token).AsTask();
        await cancellation.CancelAsync();
        await PrintAsync("receive", () => receiving);
        await PrintAsync("accept", () => accepting);
        pair.Client.Send("a"u8);
        await client.ConnectAsync(listener.LocalEndPoint!);
        using Socket accepted = await listener.AcceptAsync();
        Console.WriteLine(await pair.Server.ReceiveAsync(new byte[2]));
    }

    public static async Task SendFile(string folder)
    {
        using var pair = new Connection();
        string written = Path.Join(folder, "file"), installed = typeof(Uri).Assembly.Location;
        await File.WriteAllBytesAsync(written, new byte[500_000]);
        Task<long> counting = Task.Run(() => CountToEnd(pair.Server));
        pair.Client.SendFile(written);
        pair.Client.SendFile(installed);
        pair.Client.Shutdown(SocketShutdown.Send);
        Console.WriteLine(await counting - new FileInfo(installed).Length);
    }
}
