using SimGraph.Hosting.Sockets;

namespace SimGraph.Hosting;

/// <summary>Socket options are accepted, but most have no effect, because the simulated network does not model them.</summary>
internal static unsafe partial class SystemCalls
{
    private const int SocketLevel = 0xFFFF;
    private const int ReuseAddress = 4;
    private const int Broadcast = 0x20;
    private const int SendBuffer = 0x1001;
    private const int ReceiveBuffer = 0x1002;
    private const int DefaultBufferBytes = 64 * 1024;

    public static int GetSocketErrorOption(nint socket, int* error, ref bool real)
    {
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        *error = TakeError(found);
        return 0;
    }

    public static int GetBytesAvailable(nint socket, int* available, ref bool real)
    {
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        *available = found.Available;
        return 0;
    }

    public static int GetSocketType(nint socket, int* addressFamily, int* socketType, int* protocolType, int* isListening, ref bool real)
    {
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        *addressFamily = found is UnixSocket ? Unix : found.IsV6 ? InterNetworkV6 : InterNetwork;
        *socketType = found is UdpSocket ? Dgram : Stream;
        *protocolType = found is UnixSocket ? 0 : found is UdpSocket ? Udp : Tcp;
        *isListening = found is StreamSocket { IsListening: true } ? 1 : 0;
        return 0;
    }

    public static int SetSockOpt(nint socket, int level, int name, byte* value, int length, ref bool real)
    {
        HostedSocket? found = length == sizeof(int) ? Find(socket, ref real) : null;
        found?.Options[(level, name)] = *(int*)value;
        if (found is UdpSocket udp && level == SocketLevel)
        {
            udp.ReusesAddress = name == ReuseAddress ? *(int*)value != 0 : udp.ReusesAddress;
            udp.AllowsBroadcast = name == Broadcast ? *(int*)value != 0 : udp.AllowsBroadcast;
        }

        return Accept(socket, ref real);
    }

    public static int SetRawSockOpt(nint socket, int level, int name, byte* value, int length, ref bool real) => Accept(socket, ref real);

    public static int SetLingerOption(nint socket, void* option, ref bool real) => Accept(socket, ref real);

    public static int SetSendTimeout(nint socket, int milliseconds, ref bool real) => Accept(socket, ref real);

    public static int SetReceiveTimeout(nint socket, int milliseconds, ref bool real)
    {
        Find(socket, ref real)?.ReceiveTimeout = milliseconds > 0 ? milliseconds : Timeout.Infinite;
        return Accept(socket, ref real);
    }

    public static int Disconnect(nint socket, ref bool real) => Accept(socket, ref real);

    public static int GetSockOpt(nint socket, int level, int name, byte* value, int* length, ref bool real)
    {
        if (Find(socket, ref real) is { } found && *length == sizeof(int))
        {
            // Programs size their own buffers from these options.
            int unset = (level, name) is (SocketLevel, SendBuffer or ReceiveBuffer) ? DefaultBufferBytes : 0;
            *(int*)value = found.Options.GetValueOrDefault((level, name), unset);
            return 0;
        }

        return Zero(socket, value, *length, ref real);
    }

    public static int GetRawSockOpt(nint socket, int level, int name, byte* value, int* length, ref bool real)
    {
        // Of TCP_INFO, only tcpi_bytes_received is simulated.
        const int TcpLevel = 6, TcpInfo = 11, BytesReceivedOffset = 128;
        int error = Zero(socket, value, *length, ref real);
        if ((level, name) == (TcpLevel, TcpInfo) && *length >= BytesReceivedOffset + sizeof(long)
            && Caller?.Descriptors.Socket(socket) is TcpSocket tcp)
        {
            BitConverter.TryWriteBytes(new Span<byte>(value + BytesReceivedOffset, sizeof(long)), tcp.BytesReceived);
        }

        return error;
    }

    public static int GetLingerOption(nint socket, long* option, ref bool real) => Zero(socket, (byte*)option, sizeof(long), ref real);

    public static int FcntlSetIsNonBlocking(nint descriptor, int isNonBlocking, ref bool real)
    {
        if (Caller?.Descriptors.Socket(descriptor) is not { } found)
        {
            real = true;
            return 0;
        }

        found.IsNonBlocking = isNonBlocking != 0;
        return 0;
    }

    public static int FcntlGetIsNonBlocking(nint descriptor, int* isNonBlocking, ref bool real)
    {
        if (Caller?.Descriptors.Socket(descriptor) is not { } found)
        {
            real = true;
            return 0;
        }

        *isNonBlocking = found.IsNonBlocking ? 1 : 0;
        return 0;
    }

    private static int Accept(nint socket, ref bool real) => Find(socket, ref real) is null ? Missing(real) : 0;

    private static int Zero(nint socket, byte* value, int length, ref bool real)
    {
        if (Find(socket, ref real) is null)
        {
            return Missing(real);
        }

        new Span<byte>(value, length).Clear();
        return 0;
    }
}
