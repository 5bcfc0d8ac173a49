using System.Runtime.InteropServices;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Linux.Sockets;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    /// <summary>Both ends belong to one process, and so to one user.</summary>
    public static int GetPeerID(nint socket, uint* user, ref bool real)
    {
        if (Find(socket, ref real) is null)
        {
            return real ? 0 : Fail(ErrorNumber.BadDescriptor);
        }

        *user = RealUser();
        return 0;
    }

    public static int Pipe(int* ends, int flags, ref bool real)
    {
        real = Caller is null;
        if (Caller is { } process)
        {
            (UnixSocket reader, UnixSocket writer) = UnixSocket.CreatePipe(process);
            (ends[0], ends[1]) = ((int)process.Descriptors.Add(reader), (int)process.Descriptors.Add(writer));
        }

        return 0;
    }

    public static int FcntlGetPipeSz(nint pipe, ref bool real) =>
        Find(pipe, ref real) is { } found ? found.Options.GetValueOrDefault(SocketOption.ReceiveBuffer, SocketOption.ReceiveBuffer.Default)
            : real ? 0 : Fail(ErrorNumber.BadDescriptor);

    public static int FcntlSetPipeSz(nint pipe, int size, ref bool real)
    {
        Find(pipe, ref real)?.Options[SocketOption.ReceiveBuffer] = size;
        return 0;
    }

    /// <summary>Close-on-exec has no effect, because a hosted program starts no child process.</summary>
    public static int FcntlSetFD(nint descriptor, int flags, ref bool real)
    {
        real = Caller is null;
        return 0;
    }

    // The name is an empty file on the simulated disk. As on Linux, it outlives a crash and makes the next bind fail.
    private static int BindUnix(UnixSocket socket, string name)
    {
        RequireStream(socket);
        if (socket.Name.Length > 0 || name.Length == 0)
        {
            return Pal(ErrorNumber.InvalidArgument);
        }

        object key = name;
        if (name[0] != '\0')
        {
            bool real = false;
            int invalid = MachineFiles.Resolve(socket.Process.Machine, name, followsLast: false, out string place);
            nint file = invalid != 0 ? Fail(invalid)
                : Exists(place) ? Fail(ErrorNumber.FileExists)
                : OpenSimulated(Caller!, place, Created | CreatedNew | WriteOnly, AllPermissions);
            if (file < 0)
            {
                int error = GetErrNo(ref real);
                return Pal(error == ErrorNumber.FileExists ? ErrorNumber.AddressInUse : error);
            }

            key = Caller!.Descriptors.File(file)!.Inode ?? key;
            _ = Close(file, ref real);
        }

        return socket.TryBind(name, key) ? 0 : Pal(ErrorNumber.AddressInUse);
    }

    private static int ListenUnix(UnixSocket socket, int backlog)
    {
        if (socket.Name.Length == 0 || socket.IsConnected)
        {
            return Pal(ErrorNumber.InvalidArgument);
        }

        socket.Listen(backlog);
        return 0;
    }

    private static int ConnectUnix(UnixSocket socket, string name)
    {
        RequireStream(socket);
        if (socket.IsConnected)
        {
            return Pal(ErrorNumber.AlreadyConnected);
        }

        object? key = name is [] or ['\0', ..] ? name
            : MachineFiles.Resolve(socket.Process.Machine, name, followsLast: true, out string place) == 0
                ? MachineFiles.Node(socket.Process.Machine, place)
                : null;
        if (key is null)
        {
            return Pal(IsReal(name) ? ErrorNumber.ConnectionRefused : ErrorNumber.NoSuchFile);
        }

        UnixSocket? listener = socket.Process.UnixSockets.GetValueOrDefault(key);
        while (listener is { IsBacklogFull: true })
        {
            if (!WaitUntil(socket, () => !listener.IsBacklogFull, socket.SendTimeout, "a peer to accept"))
            {
                return Pal(ErrorNumber.TryAgain);
            }
        }

        if (listener is not { IsListening: true })
        {
            return Pal(ErrorNumber.ConnectionRefused);
        }

        socket.Connect(listener);
        return 0;
    }

    private static void RequireStream(HostedSocket socket)
    {
        if (socket is UnixSocket { IsStream: false })
        {
            EndAsUnsupported("SystemNative_Socket for a Unix socket that is not a stream");
        }
    }

    [LibraryImport("libc", EntryPoint = "geteuid")]
    private static partial uint RealUser();
}
