using System.IO.Pipes;
using System.Net.Sockets;
using static SimGraph.HostedPrograms.Oracle.Connection;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>Unix domain sockets and pipes.</summary>
internal static class UnixSocketCases
{
    public static void PathsAndAbstractNames(string folder)
    {
        string path = Path.Join(folder, "socket");
        foreach (string name in (string[])[path, $"\0{path}"])
        {
            var address = new UnixDomainSocketEndPoint(name);
            using Socket listener = Create(isUnix: true), early = Create(isUnix: true), second = Create(isUnix: true);
            Print("no listener", () => early.Connect(address));
            listener.Bind(address);
            Print("second bind", () => second.Bind(address));
            listener.Listen();
            second.Connect(address);
            Print("peer", () => Path.GetFileName($"{second.RemoteEndPoint}"));
            listener.Close();
            Print("never accepted", () => second.Receive(new byte[1]));
            Print("file is left", () => File.Exists(path));
        }
    }

    public static void AClosedPeer(string folder)
    {
        using Connection pair = new(Path.Join(folder, "a")), unread = new(Path.Join(folder, "b"));
        pair.Server.Send("hello"u8);
        pair.Server.Close();
        Print("readiness", () => ReadinessOf(pair.Client));
        Print("receive", () => CountToEnd(pair.Client));
        Print("send", () => pair.Client.Send("a"u8));
        unread.Client.Send("a"u8);
        unread.Server.Close();
        Print("after unread data", () => unread.Client.Receive(new byte[1]));
    }

    public static void Shutdowns(string folder)
    {
        using Connection pair = new(Path.Join(folder, "a")), deaf = new(Path.Join(folder, "b"));
        pair.Client.Shutdown(SocketShutdown.Send);
        Print("peer", () => (CountToEnd(pair.Server), pair.Server.Send("ab"u8), pair.Client.Receive(new byte[5])));
        Print("send", () => pair.Client.Send("a"u8));
        deaf.Client.Shutdown(SocketShutdown.Receive);
        Print("peer sends", () => deaf.Server.Send("a"u8));
    }

    public static void ASendTimesOut(string folder)
    {
        using var pair = new Connection(Path.Join(folder, "a"));
        Fill(pair.Client);
        pair.Client.SendTimeout = 10;
        Print("readiness", () => ReadinessOf(pair.Client));
        Print("send", () => pair.Client.Send(new byte[100_000]));
    }

    public static void DisposeEndsAnAccept(string folder)
    {
        using Socket listener = Create(isUnix: true);
        listener.Bind(new UnixDomainSocketEndPoint(Path.Join(folder, "a")));
        listener.Listen();
        DisposeDuring("accept", listener, () => listener.Accept().Dispose());
    }

    public static async Task ANamedPipeIsIntact(string folder)
    {
        const PipeOptions Options = PipeOptions.Asynchronous | PipeOptions.CurrentUserOnly;
        string path = Path.Join(folder, "pipe");
        await using var server = new NamedPipeServerStream(path, PipeDirection.In, 1, PipeTransmissionMode.Byte, Options);
        await using var client = new NamedPipeClientStream(".", path, PipeDirection.Out, Options);
        await Task.WhenAll(server.WaitForConnectionAsync(), client.ConnectAsync());
        await TransferAsync(client, server);
    }

    public static async Task AnAnonymousPipeIsIntact()
    {
        await using var writer = new AnonymousPipeServerStream(PipeDirection.Out, HandleInheritability.Inheritable);
        await using var reader = new AnonymousPipeClientStream(PipeDirection.In, writer.ClientSafePipeHandle);
        writer.WriteByte(7);
        Print("blocking", reader.ReadByte);
        await TransferAsync(writer, reader);
    }

    public static void AnAnonymousPipeBreaks()
    {
        using var writer = new AnonymousPipeServerStream(PipeDirection.Out);
        writer.WriteByte(1);
        writer.DisposeLocalCopyOfClientHandle();
        Print("write", () => writer.WriteByte(2));
    }

    private static async Task TransferAsync(Stream writer, Stream reader)
    {
        byte[] sent = new byte[500_000];
        new Random(1).NextBytes(sent);
        using var received = new MemoryStream();
        Task reading = reader.CopyToAsync(received);
        await writer.WriteAsync(sent);
        await writer.DisposeAsync();
        await reading;
        Console.WriteLine($"intact: {sent.AsSpan().SequenceEqual(received.ToArray())}");
    }
}
