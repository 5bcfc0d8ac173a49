using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Sockets;
using SimGraph.Runtime.Network;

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
        (found.LocalAddress, found.LocalPort) = SocketAddress.Read(address);
        if (found.LocalPort == 0)
        {
            found.LocalPort = TakePort();
        }

        return Caller!.Descriptors.Ports.TryBind(found) ? 0 : Pal(ErrorNumber.AddressInUse);
    }

    public static int Listen(nint socket, int backlog, ref bool real) => Find(socket, ref real) switch
    {
        TcpSocket tcp => ListenTcp(tcp),
        UdpSocket => Pal(ErrorNumber.NotSupported),
        UnixSocket unix => ListenUnix(unix, backlog),
        _ => Missing(real),
    };

    private static int ListenTcp(TcpSocket found)
    {
        if (found.IsListening)
        {
            return 0;
        }

        HostedProcess process = Caller!;
        found.LocalPort = found.LocalPort == 0 ? TakePort() : found.LocalPort;
        try
        {
            if (process.Descriptors.Ports.HasListener(found))
            {
                found.ListenWithoutAccepting();
                return 0;
            }

            var address = new NetworkAddress(process.Machine.Name, found.LocalPort);
            found.Listen(process.Machine.World.Network.Listen(process.Machine.Process!, address));
            return 0;
        }
        catch (NetworkException)
        {
            return Pal(ErrorNumber.AddressInUse);
        }
    }

    public static int Accept(nint socket, byte* address, int* length, nint* accepted, ref bool real)
    {
        *accepted = -1;
        if (Find(socket, ref real) is not StreamSocket found)
        {
            return Missing(real);
        }

        if (!found.IsListening)
        {
            return Pal(ErrorNumber.InvalidArgument);
        }

        if (!found.TryAccept(out StreamSocket? next))
        {
            if (found.IsNonBlocking)
            {
                return Pal(ErrorNumber.TryAgain);
            }

            WaitFor(() => found.TryAccept(out next) || found.IsClosed || !found.IsListening, "a connection");
            if (next is null)
            {
                return Pal(ErrorNumber.InvalidArgument);
            }
        }

        *accepted = Caller!.Descriptors.Add(next!);
        SocketAddress.Write(next!, ofPeer: true, address, length);
        return 0;
    }

    public static int Connect(nint socket, byte* address, int length, ref bool real) => Find(socket, ref real) switch
    {
        TcpSocket tcp => ConnectTcp(tcp, address),
        UdpSocket udp => ConnectUdp(udp, address),
        UnixSocket unix => ConnectUnix(unix, SocketAddress.ReadUnix(address, length)),
        _ => Missing(real),
    };

    private static int ConnectTcp(TcpSocket found, byte* address)
    {
        (uint host, int port) = SocketAddress.Read(address);
        if (MachineAddresses.Find(Caller!.Machine, host, port) is not { } target)
        {
            return Pal(ErrorNumber.HostUnreachable);
        }

        found.LocalAddress = MachineAddresses.IsLoopback(host) ? host : MachineAddresses.Of(Caller.Machine);
        found.Connect(host, port, target);
        if (found.IsNonBlocking)
        {
            return Pal(ErrorNumber.InProgress);
        }

        WaitFor(() => !found.IsConnecting, "a peer to answer");
        return TakeError(found);
    }

    public static int Shutdown(nint socket, int how, ref bool real)
    {
        const int Receive = 0;
        const int Send = 1;
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        // Dispose uses shutdown to wake blocked calls, even on sockets without a peer.
        if (found is TcpSocket { IsConnected: false })
        {
            return Pal(ErrorNumber.NotConnected);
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

    private static void WaitFor(Func<bool> until, string what) => s_threads!.Wait(until, Timeout.Infinite, what);
}
