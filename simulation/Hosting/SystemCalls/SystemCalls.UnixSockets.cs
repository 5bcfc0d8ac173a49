using System.Runtime.InteropServices;
using SimGraph.Hosting.Files;
using SimGraph.Hosting.Sockets;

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
            nint file = IsReal(name) ? Fail(ErrorNumber.FileExists)
                : OpenSimulated(socket.Process, name, Created | CreatedNew | WriteOnly);
            if (file < 0)
            {
                int error = GetErrNo(ref real);
                return Pal(error is ErrorNumber.FileExists or ErrorNumber.IsDirectory ? ErrorNumber.AddressInUse : error);
            }

            key = socket.Process.Descriptors.File(file)!.Inode ?? key;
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
        object? key = name is [] or ['\0', ..] ? name : MachineFiles.Find(socket.Process.Machine, MachineFiles.PathOf(name));
        if (key is null)
        {
            return Pal(IsReal(name) ? ErrorNumber.ConnectionRefused : ErrorNumber.NoSuchFile);
        }

        UnixSocket? listener = socket.Process.Descriptors.UnixSockets.GetValueOrDefault(key);
        while (listener is { IsBacklogFull: true })
        {
            if (socket.IsNonBlocking)
            {
                return Pal(ErrorNumber.TryAgain);
            }

            WaitFor(() => !listener.IsBacklogFull, "a peer to accept");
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
