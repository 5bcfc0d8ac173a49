using System.IO.Pipes;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

/// <summary>Unix domain sockets and named pipes.</summary>
internal static class LocalSockets
{
    public static async Task<int> RunAsync(string folder)
    {
        string path = Path.Join(folder, "socket");
        UseSocket(path);
        Console.WriteLine($"file is left: {File.Exists(path)}");
        UseSocket($"\0{path}");

        const PipeOptions Options = PipeOptions.Asynchronous | PipeOptions.CurrentUserOnly;
        await using var server = new NamedPipeServerStream(path, PipeDirection.In, 1, PipeTransmissionMode.Byte, Options);
        Task accepted = server.WaitForConnectionAsync();
        byte[] sent = [.. Enumerable.Range(0, 1_000_000).Select(static i => (byte)(i % 251))];
        Task writing = Task.Run(async () =>
        {
            await using var client = new NamedPipeClientStream(".", path, PipeDirection.Out, Options);
            await client.ConnectAsync();
            await client.WriteAsync(sent);
        });
        await accepted;
        using var received = new MemoryStream();
        await server.CopyToAsync(received);
        await writing;
        Console.WriteLine($"pipe is intact: {sent.AsSpan().SequenceEqual(received.ToArray())}");
        return 0;
    }

    private static void UseSocket(string name)
    {
        var address = new UnixDomainSocketEndPoint(name);
        using Socket listener = Create(), early = Create(), second = Create(), client = Create();
        SocketErrors.Print("nobody", () => early.Connect(address));
        listener.Bind(address);
        listener.Listen();
        SocketErrors.Print("second bind", () => second.Bind(address));
        client.Connect(address);
        using (Socket accepted = listener.Accept())
        {
            accepted.Send("hello"u8);
        }

        byte[] buffer = new byte[10];
        Console.WriteLine($"{client.Receive(buffer)} and {client.Receive(buffer)} from {Path.GetFileName($"{client.RemoteEndPoint}")}");
        SocketErrors.Print("closed peer", () => client.Send(buffer));
    }

    private static Socket Create() => new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
}
