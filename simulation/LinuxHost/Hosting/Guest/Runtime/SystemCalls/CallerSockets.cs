using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>The sockets of the calling process.</summary>
internal static class CallerSockets
{
    public static HostedSocket? Find(nint socket, ref bool real)
    {
        HostedProcess? process = Caller.Process;
        real = process is null;
        return process?.Descriptors.Socket(socket);
    }

    /// <summary>The result of a call that has no effect on a simulated socket.</summary>
    public static int Accepted(nint socket, ref bool real) => Find(socket, ref real) is null ? Missing(real) : 0;

    public static int Missing(bool real) => real ? 0 : Errno.ToPal(ErrorNumber.BadDescriptor);

    public static void Close(HostedSocket socket)
    {
        socket.Close();
        if (socket is TcpSocket { IsLingering: true, Linger: { } seconds } tcp)
        {
            Caller.Threads.Wait(() => !tcp.IsLingering, seconds * 1000, "a peer to receive the last bytes");
        }
    }

    /// <summary>Blocks as a call on the socket does. Returns false if the socket must not block, or after the timeout.</summary>
    public static bool WaitUntil(HostedSocket socket, Func<bool> until, int timeout, string what) =>
        !socket.IsNonBlocking && Caller.Threads.Wait(until, timeout, what);
}
