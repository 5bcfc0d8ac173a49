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
        if (Caller.Process is not { } process)
        {
            real = true;
            return 0;
        }

        HostedSocket? created = (addressFamily, socketType, protocolType) switch
        {
            (InterNetwork or InterNetworkV6, Stream, _) => new TcpSocket(process, addressFamily == InterNetworkV6),
            (InterNetwork or InterNetworkV6, Dgram, 0 or Udp) => new UdpSocket(process, addressFamily == InterNetworkV6),
            (Unix, _, _) => new UnixSocket(process) { Type = socketType },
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
        TcpSocket tcp => Result(BindTcp(tcp, new(address, length))),
        UdpSocket udp => Result(udp.Bind(new(address, length))),
        UnixSocket unix => BindUnix(unix, SocketAddress.ReadUnix(new(address, length))),
        _ => Missing(real),
    };

    public static int Listen(nint socket, int backlog, ref bool real)
    {
        Caller.Process?.OnListen();
        return Find(socket, ref real) is { } found ? Result(found.Listen(backlog)) : Missing(real);
    }

    public static int Accept(nint socket, byte* address, int* length, nint* accepted, ref bool real)
    {
        *accepted = -1;
        if (Find(socket, ref real) is not StreamSocket found)
        {
            return Missing(real);
        }

        int error;
        StreamSocket? next;
        do
        {
            error = found.Accept(out next);
        }
        while (error == ErrorNumber.TryAgain && WaitUntil(found, found.CanAccept, found.ReceiveTimeout, "a connection"));

        if (next is not null)
        {
            *accepted = Caller.Process!.Descriptors.Add(next);
            PutAddress(SocketAddress.Of(next, ofPeer: true), address, length);
        }

        return Result(error);
    }

    public static int Connect(nint socket, byte* address, int length, ref bool real) => Find(socket, ref real) switch
    {
        TcpSocket tcp => Result(ConnectTcp(tcp, new(address, length))),
        UdpSocket udp => Result(udp.Connect(new(address, length))),
        UnixSocket unix => Result(ConnectUnix(unix, SocketAddress.ReadUnix(new(address, length)))),
        _ => Missing(real),
    };

    /// <summary>A connect with data for TCP Fast Open. The framework sends the data afterwards.</summary>
    public static int Connectx(nint socket, byte* address, int length, byte* data, int dataLength, int isFastOpen, int* sent, ref bool real)
    {
        *sent = 0;
        return Connect(socket, address, length, ref real);
    }

    private static int BindTcp(TcpSocket socket, ReadOnlySpan<byte> address)
    {
        int error = socket.Bind(address);
        Caller.Process!.Observer?.Outside.OnBound(socket.LocalPort);
        return error;
    }

    private static int ConnectTcp(TcpSocket socket, ReadOnlySpan<byte> address)
    {
        int error = socket.Connect(address);
        Caller.Process!.Observer?.Outside.OnConnect(SocketAddress.ReadTarget(address), error);
        return error == ErrorNumber.InProgress && WaitUntil(socket, () => !socket.IsConnecting, socket.SendTimeout, "a peer to answer")
            ? socket.Connect(address)
            : error;
    }

    public static int Shutdown(nint socket, int how, ref bool real)
    {
        const int Receive = 0;
        const int Send = 1;
        return Find(socket, ref real) is { } found ? Result(found.Shutdown(reads: how != Send, writes: how != Receive)) : Missing(real);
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

        PutAddress(SocketAddress.Of(found, ofPeer: false), address, length);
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

        PutAddress(SocketAddress.Of(found, ofPeer: true), address, length);
        return 0;
    }

    private static void PutAddress(byte[] address, byte* target, int* length)
    {
        *length = target is null ? 0 : Math.Min(*length, address.Length);
        address.AsSpan(0, *length).CopyTo(new Span<byte>(target, *length));
    }

    private static HostedSocket? Find(nint socket, ref bool real)
    {
        HostedProcess? process = Caller.Process;
        real = process is null;
        return process?.Descriptors.Socket(socket);
    }

    private static int Missing(bool real) => real ? 0 : Pal(ErrorNumber.BadDescriptor);

    private static int Result(int error) => error == 0 ? 0 : Pal(error);

    private static void CloseSocket(HostedSocket socket)
    {
        socket.Close();
        if (socket is TcpSocket { IsLingering: true, Linger: { } seconds } tcp)
        {
            Caller.Threads.Wait(() => !tcp.IsLingering, seconds * 1000, "a peer to receive the last bytes");
        }
    }

    /// <summary>Blocks as a call on the socket does. Returns false if the socket must not block, or after the timeout.</summary>
    private static bool WaitUntil(HostedSocket socket, Func<bool> until, int timeout, string what) =>
        !socket.IsNonBlocking && Caller.Threads.Wait(until, timeout, what);

    private static void WaitFor(Func<bool> until, string what) => Caller.Threads.Wait(until, Timeout.Infinite, what);
}
