using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Unix domain sockets and pipes.</summary>
internal static unsafe class UnixSocketHandlers
{
    /// <summary>Both ends belong to one process, and so to one user.</summary>
    public static int GetPeerID(nint socket, uint* user, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is null)
        {
            return real ? 0 : Errno.Fail(ErrorNumber.BadDescriptor);
        }

        *user = ProgramUser.Id;
        return 0;
    }

    public static int Pipe(int* ends, int flags, ref bool real)
    {
        const int NonBlockingReader = 0x400, NonBlockingWriter = 0x800;
        real = Caller.Process is null;
        if (Caller.Process is { } process)
        {
            (UnixSocket reader, UnixSocket writer) = UnixSocket.CreatePipe(process);
            (reader.IsNonBlocking, writer.IsNonBlocking) = ((flags & NonBlockingReader) != 0, (flags & NonBlockingWriter) != 0);
            (ends[0], ends[1]) = ((int)process.Descriptors.Add(reader), (int)process.Descriptors.Add(writer));
        }

        return 0;
    }

    public static int FcntlGetPipeSz(nint pipe, ref bool real) =>
        CallerSockets.Find(pipe, ref real) is UnixSocket { IsPipe: true } found ? found.PipeBytes
            : real ? 0 : Errno.Fail(ErrorNumber.BadDescriptor);

    public static int FcntlSetPipeSz(nint pipe, int size, ref bool real)
    {
        if (CallerSockets.Find(pipe, ref real) is UnixSocket { IsPipe: true } found)
        {
            found.PipeBytes = size;
        }

        return 0;
    }

    /// <summary>Close-on-exec has no effect, because a hosted program starts no child process.</summary>
    public static int FcntlSetFD(nint descriptor, int flags, ref bool real)
    {
        real = Caller.Process is null;
        return 0;
    }

    internal static int BindUnix(UnixSocket socket, string name)
    {
        RequireStream(socket);
        return Errno.SocketResult((int)-Caller.Process!.Disk.Run(socket.Bind(name, PathOfSocket(name), FileModes.Umask)));
    }

    private static string PathOfSocket(string name) => name is [] or ['\0', ..] ? name : Path.GetFullPath(name);

    internal static int ConnectUnix(nint descriptor, UnixSocket socket, string name)
    {
        RequireStream(socket);
        int error;
        UnixSocket? listener;
        do
        {
            error = socket.Connect(PathOfSocket(name), out listener);
        }
        while (error == ErrorNumber.TryAgain
            && CallerSockets.WaitUntil(socket, () => !listener!.IsBacklogFull, socket.SendTimeout, "a peer to accept"));

        if (error == ErrorNumber.NoSuchFile && Caller.Process!.Observer?.Network.PortFor(name) is { } port)
        {
            return ConnectToPort(descriptor, socket, name, port);
        }

        // The named pipes of .NET are Unix sockets, and their clients try until the server exists.
        if (error == ErrorNumber.NoSuchFile && !name.StartsWith(Path.GetTempPath(), StringComparison.Ordinal))
        {
            Caller.Process!.Observer?.Network.OnMissingSocket(name);
        }

        return error == ErrorNumber.NoSuchFile && name is [not '\0', ..] && CallerPaths.Exists(MachineFiles.PathOf(name))
            ? ErrorNumber.ConnectionRefused : error;
    }

    // A Unix socket cannot reach another simulated machine, so a TCP socket takes its place.
    private static int ConnectToPort(nint descriptor, UnixSocket socket, string name, int port)
    {
        var replacement = new TcpSocket(socket.Process, isV6: false)
        {
            UnixPeer = name,
            IsNonBlocking = socket.IsNonBlocking,
            ReceiveTimeout = socket.ReceiveTimeout,
            SendTimeout = socket.SendTimeout,
            Watch = socket.Watch,
        };
        socket.Close();
        Caller.Process!.Descriptors.Replace(descriptor, replacement);
        return SocketHandlers.ConnectTcp(replacement, SocketAddress.Of(isV6: false, MachineAddresses.Loopback, port));
    }

    internal static void RequireStream(HostedSocket socket)
    {
        if (socket is UnixSocket { IsStream: false })
        {
            UnsupportedCalls.EndRun("SystemNative_Socket for a Unix socket that is not a stream");
        }
    }
}
