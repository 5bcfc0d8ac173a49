using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>Both ends of a stream connection within the process.</summary>
internal sealed class Connection : IDisposable
{
    /// <summary>Connects over loopback, or over the Unix socket with this name.</summary>
    public Connection(string? unixName = null)
    {
        using Socket listener = Create(unixName is not null);
        listener.Bind(unixName is null ? AnyPort : new UnixDomainSocketEndPoint(unixName));
        listener.Listen();
        Client = Create(unixName is not null);
        Client.Connect(listener.LocalEndPoint!);
        Server = listener.Accept();
    }

    public static IPEndPoint AnyPort => new(IPAddress.Loopback, 0);

    public Socket Client { get; }

    public Socket Server { get; }

    public static Socket Create(bool isUnix = false) => isUnix ? new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)
        : new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public static Socket Listen(int backlog = 8)
    {
        Socket listener = Create();
        listener.Bind(AnyPort);
        listener.Listen(backlog);
        return listener;
    }

    public static long CountToEnd(Socket socket)
    {
        byte[] buffer = new byte[100_000];
        long total = 0;
        for (int count; (count = socket.Receive(buffer)) > 0;)
        {
            total += count;
        }

        return total;
    }

    /// <summary>Sends until the buffers are full, and returns the number of bytes.</summary>
    public static long Fill(Socket socket)
    {
        byte[] block = new byte[100_000];
        long total = 0;
        socket.Blocking = false;
        for (SocketError error = SocketError.Success; error == SocketError.Success;)
        {
            total += socket.Send(block, SocketFlags.None, out error);
        }

        socket.Blocking = true;
        return total;
    }

    public static string ReadinessOf(Socket socket) => $"read {socket.Poll(0, SelectMode.SelectRead)}, "
        + $"write {socket.Poll(0, SelectMode.SelectWrite)}, error {socket.Poll(0, SelectMode.SelectError)}";

    public static void WaitFor(Socket socket, SelectMode mode) => socket.Poll(-1, mode);

    /// <summary>Disposes a socket while a call blocks on it. The kind of error depends on whether the call has begun.</summary>
    public static void DisposeDuring(string what, Socket socket, Action call)
    {
        var thread = new Thread(() =>
        {
            try
            {
                call();
                Console.WriteLine($"{what} returns");
            }
            catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
            {
                Console.WriteLine($"{what} fails");
            }
        });
        thread.Start();
        Console.WriteLine($"{what} ends by itself: {thread.Join(10)}");
        socket.Dispose();
        thread.Join();
    }

    public void Dispose()
    {
        Client.Dispose();
        Server.Dispose();
    }
}
