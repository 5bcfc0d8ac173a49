// Outside its run, a handle owns nothing and a socket has no file. So a finalizer or a late Dispose changes nothing real.

using System.Net.Sockets;
using System.Runtime.CompilerServices;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Sockets.SocketDetours;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Creates and closes sockets and their handles.</summary>
internal static class HandleDetours
{
    private const string HandleType = "System.Net.Sockets.SafeSocketHandle, System.Net.Sockets";

    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces(SocketClass, "get_OSSupportsIPv4")]
    [Replaces(SocketClass, "get_OSSupportsIPv6")]
    [Replaces(SocketClass, "get_OSSupportsUnixDomainSockets")]
    private static bool IsSupported() => true;

    [Replaces(Pal, "CreateSocket")]
    private static SocketError Create(AddressFamily family, SocketType type, ProtocolType protocol, out SafeSocketHandle handle)
    {
        const AddressFamily V4 = AddressFamily.InterNetwork, V6 = AddressFamily.InterNetworkV6;
        MachineProgram program = Run.Process.Program;
        HostedSocket? socket = (family, type, protocol) switch
        {
            (V4 or V6, SocketType.Stream, ProtocolType.Tcp or ProtocolType.IP) =>
                new TcpSocket(program, family == V6)
                {
                    Opener = InterceptedRun.Really(CallSites.OwnMethods).FirstOrDefault()?.DeclaringType,
                },
            (V4 or V6, SocketType.Dgram, ProtocolType.Udp or ProtocolType.IP) => new UdpSocket(program, family == V6),
            (AddressFamily.Unix, SocketType.Stream, ProtocolType.IP) => new UnixSocket(program),
            (V4 or V6, SocketType.Stream, _) or (V4 or V6, SocketType.Dgram, ProtocolType.Tcp) or (AddressFamily.Unix, _, > 0) => null,
            _ => throw Run.Refuse($"opens a socket of the kind {family}, {type}, {protocol}, but only TCP, UDP and Unix streams exist"),
        };
        socket?[SocketOption.V6Only] = family == V6 ? 1 : 0;
        handle = new(socket is null ? -1 : new SocketDescriptor(socket, HttpDetours.TakePooledSocket()).Number, ownsHandle: true);
        return socket is null ? SocketError.ProtocolNotSupported : SocketError.Success;
    }

    [Detour(SocketClass, "ReplaceHandle", Where = "Unix")]
    private static void Replace(Socket socket)
    {
        if (SimulatedSocket.Find(HandleState.HandleIn(socket)) is { Descriptor.MayStay: true })
        {
            HttpDetours.ExpectPooledSocket();
        }
    }

    [Detour(HandleType, ".ctor")]
    private static void Wrap(SafeSocketHandle handle, nint number, ref bool owns)
    {
        if (SocketDescriptor.Find(number) is { } descriptor)
        {
            descriptor.Handles.Add(new SimulatedSocket(handle, descriptor, owns));
            owns = false;
        }
    }

    [Replaces(SocketClass, "LoadSocketTypeFromHandle", Where = "Unix")]
    private static void Describe(
        SafeSocketHandle handle, out AddressFamily family, out SocketType type, out ProtocolType protocol, out bool blocks,
        out bool isListening, out bool isSocket)
    {
        HostedSocket socket = SimulatedSocket.Of(handle).Socket;
        (isSocket, blocks, isListening) =
            (socket is not UnixSocket { IsPipe: true }, !socket.IsNonBlocking, socket is StreamSocket { IsListening: true });
        family = isSocket ? SocketAddresses.FamilyOf(socket) : AddressFamily.Unknown;
        (type, protocol) = socket switch
        {
            TcpSocket => (SocketType.Stream, ProtocolType.Tcp),
            UdpSocket => (SocketType.Dgram, ProtocolType.Udp),
            _ => isSocket ? (SocketType.Stream, ProtocolType.Unspecified) : (SocketType.Unknown, ProtocolType.Unknown),
        };
    }

    [Replaces(SocketClass, "LoadSocketTypeFromHandle", Where = "Windows")]
    private static void Describe(
        Socket socket, SafeSocketHandle handle, out AddressFamily family, out SocketType type, out ProtocolType protocol, out bool blocks,
        out bool isListening, out bool isSocket) =>
        Describe(handle, out family, out type, out protocol, out blocks, out isListening, out isSocket);

    // Socket.Dispose obeys the timeout of Close only for an owner.
    [Detour(HandleType, "get_OwnsHandle")]
    private static bool Owns(SafeSocketHandle handle, out bool result) => result =
        SimulatedSocket.Find(handle) is { Owns: true, Socket.IsClosed: false, Descriptor.Process: { IsRunning: true } process }
        && process == Run.Process;

    [Detour(HandleType, "CloseAsIs")]
    private static void RefuseReal(SafeSocketHandle handle)
    {
        if (!handle.IsInvalid && !InterceptedRun.IsSimulated(handle))
        {
            SimulatedSocket.Of(handle);
        }
    }

    // A simulated call holds no reference to its handle, so .NET has none to interrupt.
    [Detour(HandleType, "TryUnblockSocket")]
    private static bool Unblock(SafeSocketHandle handle, bool resets, out bool result)
    {
        result = false;
        return InterceptedRun.IsSimulated(handle);
    }

    [Detour(HandleType, "CloseHandle")]
    private static bool Close(SafeSocketHandle handle, bool resets, out bool result)
    {
        SimulatedSocket? socket = SimulatedSocket.Find(handle);
        socket?.Close(resets);
        if (socket is { BoundFile: { } file, Descriptor.Process: { IsRunning: true } process } && process == Run.Process)
        {
            PipeDetours.Unlink(file);
        }

        return result = InterceptedRun.IsSimulated(handle);
    }

    [Replaces("System.Net.Sockets.UnixDomainSocketEndPoint, System.Net.Sockets", "CreateBoundEndPoint")]
    private static UnixDomainSocketEndPoint NameFile(UnixDomainSocketEndPoint address) => CreateUnboundEndPoint(address);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern UnixDomainSocketEndPoint CreateUnboundEndPoint(UnixDomainSocketEndPoint address);
}
