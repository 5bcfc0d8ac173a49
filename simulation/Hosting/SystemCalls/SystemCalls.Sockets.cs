using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Hosting.Processes;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    // Address families and socket types of the framework.
    private const int Unix = 1;
    private const int InterNetwork = 2;
    private const int InterNetworkV6 = 23;
    private const int Stream = 1;
    private const int Dgram = 2;
    private const int Tcp = 6;
    private const int Udp = 17;

    public static int Socket(int addressFamily, int socketType, int protocolType, nint* socket, ref bool real)
    {
        *socket = -1;
        if (Caller is not { } process)
        {
            real = true;
            return 0;
        }

        HostedSocket? created = (addressFamily, socketType, protocolType) switch
        {
            (InterNetwork or InterNetworkV6, Stream, _) => new TcpSocket(process, addressFamily == InterNetworkV6),
            (InterNetwork or InterNetworkV6, Dgram, 0 or Udp) => new UdpSocket(process, addressFamily == InterNetworkV6),
            (Unix, _, _) => new UnixSocket(process) { IsStream = socketType == Stream },
            _ => null,
        };
        if (created is null)
        {
            return Pal(ErrorNumber.FamilyNotSupported);
        }

        *socket = process.Descriptors.Add(created);
        return 0;
    }

    public static int Bind(nint socket, int protocolType, byte* address, int length, ref bool real) => Find(socket, ref real) switch
    {
        TcpSocket tcp => BindTcp(tcp, address),
        UdpSocket udp => BindUdp(udp, address),
        UnixSocket unix => BindUnix(unix, SocketAddress.ReadUnix(address, length)),
        _ => Missing(real),
    };

    private static int BindTcp(TcpSocket found, byte* address)
    {
        (uint host, int port) = SocketAddress.Read(address);
        int error = !MachineAddresses.CanBind(Caller!.Machine, host) ? ErrorNumber.AddressNotAvailable
            : found.LocalPort != 0 ? ErrorNumber.InvalidArgument
            : Caller.Ports.IsInUse(found, host, port) ? ErrorNumber.AddressInUse
            : 0;
        if (error != 0)
        {
            return Pal(error);
        }

        (found.LocalAddress, found.LocalPort) = (host, port == 0 ? TakePort() : port);
        return 0;
    }

    public static int Listen(nint socket, int backlog, ref bool real)
    {
        Caller?.OnListen();
        return Find(socket, ref real) switch
        {
            TcpSocket tcp => ListenTcp(tcp, backlog),
            UdpSocket => Pal(ErrorNumber.NotSupported),
            UnixSocket unix => ListenUnix(unix, backlog),
            _ => Missing(real),
        };
    }

    private static int ListenTcp(TcpSocket found, int backlog)
    {
        if (found.IsConnected || found.IsConnecting)
        {
            return Pal(ErrorNumber.InvalidArgument);
        }

        found.LocalPort = found.LocalPort == 0 ? TakePort() : found.LocalPort;
        if (!found.IsListening && Caller!.Ports.IsInUse(found, found.LocalAddress, found.LocalPort))
        {
            return Pal(ErrorNumber.AddressInUse);
        }

        found.Listen(backlog);
        return 0;
    }

    public static int Accept(nint socket, byte* address, int* length, nint* accepted, ref bool real)
    {
        *accepted = -1;
        if (Find(socket, ref real) is not StreamSocket found)
        {
            return Missing(real);
        }

        StreamSocket? next = null;
        while (found.IsListening && !found.TryAccept(out next))
        {
            if (!WaitUntil(found, () => found.CanRead || !found.IsListening, found.ReceiveTimeout, "a connection"))
            {
                return Pal(ErrorNumber.TryAgain);
            }
        }

        if (next is null)
        {
            return Pal(ErrorNumber.InvalidArgument);
        }

        *accepted = Caller!.Descriptors.Add(next);
        SocketAddress.Write(next, ofPeer: true, address, length);
        return 0;
    }

    public static int Connect(nint socket, byte* address, int length, ref bool real) => Find(socket, ref real) switch
    {
        TcpSocket tcp => ConnectTcp(tcp, address),
        UdpSocket udp => ConnectUdp(udp, address),
        UnixSocket unix => ConnectUnix(unix, SocketAddress.ReadUnix(address, length)),
        _ => Missing(real),
    };

    /// <summary>A connect with data for TCP Fast Open. The framework sends the data afterwards.</summary>
    public static int Connectx(nint socket, byte* address, int length, byte* data, int dataLength, int isFastOpen, int* sent, ref bool real)
    {
        *sent = 0;
        return Connect(socket, address, length, ref real);
    }

    private static int ConnectTcp(TcpSocket found, byte* address)
    {
        (uint host, int port) = SocketAddress.ReadTarget(address);
        int error = found.IsConnected || found.IsListening ? ErrorNumber.AlreadyConnected
            : found.IsConnecting ? ErrorNumber.AlreadyInProgress
            : !found.CanReach(host) ? ErrorNumber.InvalidArgument
            : 0;
        if (error != 0 || MachineAddresses.Find(Caller!.Machine, host, port) is not { } target)
        {
            return Pal(error != 0 ? error : ErrorNumber.HostUnreachable);
        }

        found.LocalPort = found.LocalPort == 0 ? TakePort() : found.LocalPort;
        found.Connect(host, target);
        return WaitUntil(found, () => !found.IsConnecting, found.SendTimeout, "a peer to answer") ? TakeError(found)
            : Pal(ErrorNumber.InProgress);
    }

    public static int Shutdown(nint socket, int how, ref bool real)
    {
        const int Receive = 0;
        const int Send = 1;
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        if (found is TcpSocket { IsConnected: false } tcp)
        {
            // Dispose uses shutdown to wake a blocked accept or connect.
            bool isOpening = tcp.IsListening || tcp.IsConnecting;
            if (isOpening && (how != Send || tcp.IsConnecting))
            {
                tcp.Disconnect();
            }

            return isOpening ? 0 : Pal(ErrorNumber.NotConnected);
        }

        if (how != Receive)
        {
            found.CompleteWrites();
        }

        if (how != Send)
        {
            found.EndReading();
        }

        return 0;
    }

    public static int Disconnect(nint socket, ref bool real)
    {
        Find(socket, ref real)?.Disconnect();
        return Accept(socket, ref real);
    }

    public static int GetSockName(nint socket, byte* address, int* length, ref bool real)
    {
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        SocketAddress.Write(found, ofPeer: false, address, length);
        return 0;
    }

    public static int GetPeerName(nint socket, byte* address, int* length, ref bool real)
    {
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        if (!found.IsConnected)
        {
            return Pal(ErrorNumber.NotConnected);
        }

        SocketAddress.Write(found, ofPeer: true, address, length);
        return 0;
    }

    // The simulated network cannot assign a port to a socket that binds to port 0 before it listens, so the port is allocated here.
    private static int TakePort() => Caller!.Machine.World.Network.HostOf(Caller.Machine).TakePort();

    private static HostedSocket? Find(nint socket, ref bool real)
    {
        HostedProcess? process = Caller;
        real = process is null;
        return process?.Descriptors.Socket(socket);
    }

    private static int Missing(bool real) => real ? 0 : Pal(ErrorNumber.BadDescriptor);

    private static int TakeError(HostedSocket socket) => socket.TakeError() is var error and not 0 ? Pal(error) : 0;

    private static void CloseSocket(HostedSocket socket)
    {
        socket.Close();
        if (socket is TcpSocket { IsLingering: true, Linger: { } seconds } tcp)
        {
            s_threads!.Wait(() => !tcp.IsLingering, seconds * 1000, "a peer to receive the last bytes");
        }
    }

    /// <summary>Blocks as a call on the socket does. Returns false if the socket must not block, or after the timeout.</summary>
    private static bool WaitUntil(HostedSocket socket, Func<bool> until, int timeout, string what) =>
        !socket.IsNonBlocking && s_threads!.Wait(until, timeout, what);

    private static void WaitFor(Func<bool> until, string what) => s_threads!.Wait(until, Timeout.Infinite, what);
}
