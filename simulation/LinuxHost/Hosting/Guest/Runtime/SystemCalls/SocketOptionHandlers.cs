using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>
/// Every socket option can be set and read back. Timeouts, linger, keep-alive, address reuse, broadcast and dual mode also take effect.
/// </summary>
internal static unsafe class SocketOptionHandlers
{
    public static int GetSocketErrorOption(nint socket, int* error, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is not { } found)
        {
            return CallerSockets.Missing(real);
        }

        *error = Errno.SocketResult(found.TakeError());
        return 0;
    }

    public static int GetBytesAvailable(nint socket, int* available, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is not { } found)
        {
            return CallerSockets.Missing(real);
        }

        *available = found.Available;
        return 0;
    }

    public static int GetSocketType(nint socket, int* addressFamily, int* socketType, int* protocolType, int* isListening, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is not { } found)
        {
            return CallerSockets.Missing(real);
        }

        *addressFamily = found is UnixSocket ? PalSocket.Unix : found.IsV6 ? PalSocket.InterNetworkV6 : PalSocket.InterNetwork;
        *socketType = found is UdpSocket ? PalSocket.Dgram : PalSocket.Stream;
        *protocolType = found is UnixSocket ? 0 : found is UdpSocket ? PalSocket.Udp : PalSocket.Tcp;
        *isListening = found is StreamSocket { IsListening: true } ? 1 : 0;
        return 0;
    }

    public static int SetSockOpt(nint socket, int level, int name, byte* value, int length, ref bool real) =>
        SetOption(socket, new SocketOption(level, name), value, length, ref real);

    public static int SetRawSockOpt(nint socket, int level, int name, byte* value, int length, ref bool real) =>
        SetOption(socket, SocketOption.OfLinux(level, name), value, length, ref real);

    /// <summary>The option has two integers: whether it is on, and the seconds.</summary>
    public static int SetLingerOption(nint socket, void* option, ref bool real)
    {
        CallerSockets.Find(socket, ref real)?.Linger = ((int*)option)[0] != 0 ? ((int*)option)[1] : null;
        return CallerSockets.Accepted(socket, ref real);
    }

    public static int SetSendTimeout(nint socket, int milliseconds, ref bool real)
    {
        CallerSockets.Find(socket, ref real)?.SendTimeout = milliseconds > 0 ? milliseconds : Timeout.Infinite;
        return CallerSockets.Accepted(socket, ref real);
    }

    public static int SetReceiveTimeout(nint socket, int milliseconds, ref bool real)
    {
        CallerSockets.Find(socket, ref real)?.ReceiveTimeout = milliseconds > 0 ? milliseconds : Timeout.Infinite;
        return CallerSockets.Accepted(socket, ref real);
    }

    public static int GetSockOpt(nint socket, int level, int name, byte* value, int* length, ref bool real) =>
        GetOption(socket, new SocketOption(level, name), value, length, ref real);

    public static int GetRawSockOpt(nint socket, int level, int name, byte* value, int* length, ref bool real)
    {
        // Of TCP_INFO, only tcpi_bytes_received is simulated.
        const int TcpLevel = 6, TcpInfo = 11, BytesReceivedOffset = 128;
        int error = (level, name) == (TcpLevel, TcpInfo) ? Zero(socket, value, *length, ref real)
            : GetOption(socket, SocketOption.OfLinux(level, name), value, length, ref real);
        if ((level, name) == (TcpLevel, TcpInfo) && *length >= BytesReceivedOffset + sizeof(long)
            && Caller.Process?.Descriptors.Socket(socket) is TcpSocket tcp)
        {
            BitConverter.TryWriteBytes(new Span<byte>(value + BytesReceivedOffset, sizeof(long)), tcp.BytesReceived);
        }

        return error;
    }

    public static int GetLingerOption(nint socket, long* option, ref bool real)
    {
        int error = Zero(socket, (byte*)option, sizeof(long), ref real);
        if (CallerSockets.Find(socket, ref real)?.Linger is { } seconds)
        {
            (((int*)option)[0], ((int*)option)[1]) = (1, seconds);
        }

        return error;
    }

    public static int FcntlSetIsNonBlocking(nint descriptor, int isNonBlocking, ref bool real)
    {
        if (Caller.Process?.Descriptors.Socket(descriptor) is not { } found)
        {
            real = true;
            return 0;
        }

        found.IsNonBlocking = isNonBlocking != 0;
        return 0;
    }

    public static int FcntlGetIsNonBlocking(nint descriptor, int* isNonBlocking, ref bool real)
    {
        real = Caller.Process is null;
        *isNonBlocking = Caller.Process?.Descriptors.Socket(descriptor) is { IsNonBlocking: true } ? 1 : 0;
        return 0;
    }

    private static int SetOption(nint socket, SocketOption option, byte* value, int length, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is { } found && length == sizeof(int))
        {
            int number = *(int*)value;
            if (option == SocketOption.ExclusiveAddressUse)
            {
                (option, number) = (SocketOption.ReuseAddress, number == 0 ? 1 : 0);
            }

            found[option] = number;
        }

        return CallerSockets.Accepted(socket, ref real);
    }

    private static int GetOption(nint socket, SocketOption option, byte* value, int* length, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is not { } found || *length < sizeof(int))
        {
            return Zero(socket, value, *length, ref real);
        }

        *length = sizeof(int);
        *(int*)value = option == SocketOption.ExclusiveAddressUse ? (found.ReusesAddress ? 0 : 1) : found[option];
        return 0;
    }

    private static int Zero(nint socket, byte* value, int length, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is null)
        {
            return CallerSockets.Missing(real);
        }

        new Span<byte>(value, length).Clear();
        return 0;
    }
}
