using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Creates, binds, connects and shuts down sockets.</summary>
internal static unsafe class SocketHandlers
{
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
            (PalSocket.InterNetwork or PalSocket.InterNetworkV6, PalSocket.Stream, _) =>
                new TcpSocket(process, addressFamily == PalSocket.InterNetworkV6) { Opener = Caller.Unsimulated(FindOpener) },
            (PalSocket.InterNetwork or PalSocket.InterNetworkV6, PalSocket.Dgram, 0 or PalSocket.Udp) =>
                new UdpSocket(process, addressFamily == PalSocket.InterNetworkV6),
            (PalSocket.Unix, _, _) => new UnixSocket(process) { Type = socketType },
            _ => null,
        };
        if (created is null)
        {
            return Errno.ToPal(ErrorNumber.FamilyNotSupported);
        }

        *socket = process.Descriptors.Add(created);
        return 0;
    }

    public static int Bind(nint socket, int protocolType, byte* address, int length, ref bool real) =>
        CallerSockets.Find(socket, ref real) switch
        {
            TcpSocket tcp => Errno.SocketResult(BindTcp(tcp, new(address, length))),
            UdpSocket udp => Errno.SocketResult(udp.Bind(new(address, length))),
            UnixSocket unix => UnixSocketHandlers.BindUnix(unix, SocketAddress.ReadUnix(new(address, length))),
            _ => CallerSockets.Missing(real),
        };

    public static int Listen(nint socket, int backlog, ref bool real)
    {
        Caller.Process?.OnListen();
        Caller.Process?.Observer?.Network.OnListen();
        return CallerSockets.Find(socket, ref real) is { } found ? Errno.SocketResult(found.Listen(backlog)) : CallerSockets.Missing(real);
    }

    public static int Accept(nint socket, byte* address, int* length, nint* accepted, ref bool real)
    {
        *accepted = -1;
        if (CallerSockets.Find(socket, ref real) is not StreamSocket found)
        {
            return CallerSockets.Missing(real);
        }

        int error;
        StreamSocket? next;
        do
        {
            error = found.Accept(out next);
        }
        while (error == ErrorNumber.TryAgain && CallerSockets.WaitUntil(found, found.CanAccept, found.ReceiveTimeout, "a connection"));

        if (next is not null)
        {
            *accepted = Caller.Process!.Descriptors.Add(next);
            CallBuffers.PutAddress(SocketAddress.Of(next, ofPeer: true), address, length);
        }

        return Errno.SocketResult(error);
    }

    public static int Connect(nint socket, byte* address, int length, ref bool real) => CallerSockets.Find(socket, ref real) switch
    {
        TcpSocket tcp => Errno.SocketResult(ConnectTcp(tcp, new(address, length))),
        UdpSocket udp => Errno.SocketResult(udp.Connect(new(address, length))),
        UnixSocket unix => Errno.SocketResult(UnixSocketHandlers.ConnectUnix(socket, unix, SocketAddress.ReadUnix(new(address, length)))),
        _ => CallerSockets.Missing(real),
    };

    /// <summary>A connect with data for TCP Fast Open. The framework sends the data afterwards.</summary>
    public static int Connectx(nint socket, byte* address, int length, byte* data, int dataLength, int isFastOpen, int* sent, ref bool real)
    {
        *sent = 0;
        return Connect(socket, address, length, ref real);
    }

    private static Type? FindOpener() => OwnCode.CallerIn(new StackTrace())?.DeclaringType is { } type
        && type.Namespace?.StartsWith("System.", StringComparison.Ordinal) != true ? type : null;

    private static int BindTcp(TcpSocket socket, ReadOnlySpan<byte> address)
    {
        int error = socket.Bind(address);
        Caller.Process!.Observer?.Network.OnBound(socket.LocalPort);
        return error;
    }

    internal static int ConnectTcp(TcpSocket socket, ReadOnlySpan<byte> address)
    {
        if (Caller.Process!.Observer?.Network.OnConnecting(socket, address) == false)
        {
            return ErrorNumber.ConnectionRefused;
        }

        int error = socket.Connect(address);
        Caller.Process!.Observer?.Network.OnConnect(address, error);
        return error == ErrorNumber.InProgress
            && CallerSockets.WaitUntil(socket, () => !socket.IsConnecting, socket.SendTimeout, "a peer to answer")
            ? socket.Connect(address)
            : error;
    }

    public static int Shutdown(nint socket, int how, ref bool real)
    {
        const int Receive = 0;
        const int Send = 1;
        return CallerSockets.Find(socket, ref real) is { } found
            ? Errno.SocketResult(found.Shutdown(reads: how != Send, writes: how != Receive)) : CallerSockets.Missing(real);
    }

    public static int Disconnect(nint socket, ref bool real)
    {
        CallerSockets.Find(socket, ref real)?.Disconnect();
        return CallerSockets.Accepted(socket, ref real);
    }

    public static int GetSockName(nint socket, byte* address, int* length, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is not { } found)
        {
            return CallerSockets.Missing(real);
        }

        CallBuffers.PutAddress(SocketAddress.Of(found, ofPeer: false), address, length);
        return 0;
    }

    public static int GetPeerName(nint socket, byte* address, int* length, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is not { } found)
        {
            return CallerSockets.Missing(real);
        }

        if (!found.IsConnected)
        {
            return Errno.ToPal(ErrorNumber.NotConnected);
        }

        CallBuffers.PutAddress(SocketAddress.Of(found, ofPeer: true), address, length);
        return 0;
    }
}
