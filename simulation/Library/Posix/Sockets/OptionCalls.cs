// An option without an effect on the simulation is still checked, and can be read back. One that Linux has and this class lacks gives
// ENOSYS, so that the caller can decide what to do about it.

using System.Buffers.Binary;
using System.Runtime.InteropServices;
using static SimGraph.Posix.Sockets.OptionRule;

namespace SimGraph.Posix.Sockets;

/// <summary><c>setsockopt</c> and <c>getsockopt</c>, with the numbers of Linux. Both return an errno, or 0.</summary>
internal static class OptionCalls
{
    private const int Type = 3, Error = 4, Linger = 13, PeerCredentials = 17, SendLowWater = 19, ReceiveTimeout = 20, SendTimeout = 21;
    private const int IsListening = 30, Protocol = 38, Domain = 39;
    private const int HeaderIncluded = 3, MulticastInterface = 32, AddMembership = 35, DropMembership = 36;
    private const int MulticastInterfaceV6 = 17, MulticastHopsV6 = 18, AddMembershipV6 = 20, DropMembershipV6 = 21, DontFragmentV6 = 62;
    private const int SegmentSize = 2, TcpInfo = 11;
    private const int ProtocolError = 71;

    public static int Set(HostedSocket socket, int level, int name, ReadOnlySpan<byte> value)
    {
        if (!HasLevel(socket, level))
        {
            return socket is UnixSocket ? ErrorNumber.NotSupported : ErrorNumber.NoProtocolOption;
        }

        // Only the options of IP may have one byte.
        int number = value.Length >= sizeof(int) ? BitConverter.ToInt32(value) : value.IsEmpty ? 0 : value[0];
        return (level, name) switch
        {
            (V6Level, MulticastInterfaceV6 or MulticastHopsV6) when socket is TcpSocket => ErrorNumber.NoProtocolOption,
            (not (IPLevel or V6Level), _) when value.Length < sizeof(int) => ErrorNumber.InvalidArgument,
            (SocketLevel, Type or Error or PeerCredentials or SendLowWater or IsListening or Protocol or Domain)
                or (IPLevel, HeaderIncluded) or (TcpLevel, TcpInfo) => ErrorNumber.NoProtocolOption,
            _ when IsMissing(level, name) => ErrorNumber.NoProtocolOption,
            (V6Level, _) when value.Length < sizeof(int) =>
                name == DontFragmentV6 ? Store(socket, level, name, 0) : ErrorNumber.InvalidArgument,
            (SocketLevel, Linger) => SetLinger(socket, MemoryMarshal.Cast<byte, int>(value)),
            (SocketLevel, ReceiveTimeout or SendTimeout) => SetTimeout(socket, name, MemoryMarshal.Cast<byte, long>(value)),
            (IPLevel, MulticastInterface) => socket is TcpSocket ? ErrorNumber.InvalidArgument : SetInterface(socket, value),
            (IPLevel, AddMembership or DropMembership) or (V6Level, AddMembershipV6 or DropMembershipV6) =>
                socket is UdpSocket udp ? Join(udp, name, value) : ProtocolError,
            (V6Level, MulticastInterfaceV6) => HasInterface(socket, 0, number) ? Store(socket, level, name, number) : ErrorNumber.NoDevice,
            _ => Of(socket, level, name) is not { } rule ? ErrorNumber.NotImplemented
                : rule.Stored(number) is { } stored ? Store(socket, level, name, stored) : ErrorNumber.InvalidArgument,
        };
    }

    /// <summary>Writes as much of the value as fits.</summary>
    public static int Get(HostedSocket socket, int level, int name, Span<byte> target, out int length)
    {
        length = 0;
        if (!HasLevel(socket, level))
        {
            return socket.IsV6 ? ErrorNumber.NoProtocolOption : ErrorNumber.NotSupported;
        }

        if (IsMissing(level, name) || (level, name) is (IPLevel, AddMembership or DropMembership)
            or (V6Level, AddMembershipV6 or DropMembershipV6))
        {
            return ErrorNumber.NoProtocolOption;
        }

        int[]? words = WordsOf(socket, level, name);
        ReadOnlySpan<byte> bytes = MemoryMarshal.AsBytes(words.AsSpan());
        bool isOneByte = level == IPLevel && name != MulticastInterface && target.Length < sizeof(int);
        length = Math.Min(target.Length, isOneByte ? Math.Min(1, bytes.Length) : bytes.Length);
        bytes[..length].CopyTo(target);
        return words is null ? ErrorNumber.NotImplemented : 0;
    }

    private static int[]? WordsOf(HostedSocket socket, int level, int name)
    {
        var option = SocketOption.OfLinux(level, name);
        return (level, name) switch
        {
            (SocketLevel, Error) => [socket.TakeError()],
            (SocketLevel, Linger) => [socket.Linger is null ? 0 : 1, socket.Linger ?? socket[option]],
            (SocketLevel, ReceiveTimeout) => TimeOf(socket.ReceiveTimeout),
            (SocketLevel, SendTimeout) => TimeOf(socket.SendTimeout),
            (SocketLevel, SendLowWater) => [1],
            (SocketLevel, Protocol) => [socket is TcpSocket ? TcpLevel : socket is UdpSocket ? UdpLevel : 0],
            (SocketLevel, Domain) => [SocketAddress.Of(socket, ofPeer: false)[0]],
            (TcpLevel, SegmentSize) => [socket[option] != 0 ? socket[option] : socket.IsConnected ? 1448 : 536],
            (TcpLevel, TcpInfo) => InfoOf((TcpSocket)socket),
            (SocketLevel, Type or IsListening) or (IPLevel, HeaderIncluded or MulticastInterface) or (V6Level, MulticastInterfaceV6) =>
                [socket[option]],
            _ => Of(socket, level, name) is { } rule ? [socket.Options.GetValueOrDefault(option, rule.Default ?? option.Default)] : null,
        };
    }

    private static bool HasLevel(HostedSocket socket, int level) => level switch
    {
        SocketLevel => true,
        IPLevel => socket is not UnixSocket,
        TcpLevel => socket is TcpSocket,
        UdpLevel => socket is UdpSocket,
        _ => level == V6Level && socket.IsV6,
    };

    // Programs probe for the named options. After a success they would rely on the kernel to encrypt, segment or report something.
    private static bool IsMissing(int level, int name)
    {
        const int PeerLabel = 31, Timestamping = 37, PeerGroups = 59, ZeroCopy = 60, PassProcess = 76, PeerProcess = 77;
        const int KernelTls = 31, ZeroCopyReceive = 35, QueuedBytes = 36, Segmentation = 103, Coalescing = 104, HopLimitOfPacket = 52;
        return name is < 1 or > byte.MaxValue
            || (level, name) is (SocketLevel, PeerLabel or Timestamping or PeerGroups or ZeroCopy or PassProcess or PeerProcess)
            or (TcpLevel, KernelTls or ZeroCopyReceive or QueuedBytes) or (UdpLevel, Segmentation or Coalescing)
            or (V6Level, HopLimitOfPacket);
    }

    private static int Store(HostedSocket socket, int level, int name, int value)
    {
        socket[SocketOption.OfLinux(level, name)] = value;
        return 0;
    }

    // Linux keeps the seconds when the option is turned off.
    private static int SetLinger(HostedSocket socket, ReadOnlySpan<int> value)
    {
        if (value is not [var isOn, var seconds, ..])
        {
            return ErrorNumber.InvalidArgument;
        }

        socket.Linger = isOn == 0 ? null : (int)Math.Min((uint)seconds, int.MaxValue);
        return socket.Linger is { } time ? Store(socket, SocketLevel, Linger, time) : 0;
    }

    private static int SetTimeout(HostedSocket socket, int name, ReadOnlySpan<long> value)
    {
        if (value is not [var seconds, var microseconds, ..])
        {
            return ErrorNumber.InvalidArgument;
        }

        if (seconds < 0 || microseconds is < 0 or >= 1_000_000)
        {
            return ErrorNumber.OutOfDomain;
        }

        long rounded = (Math.Min(seconds, int.MaxValue) * 1000) + ((microseconds + 999) / 1000);
        int timeout = rounded is 0 or > int.MaxValue ? Timeout.Infinite : (int)rounded;
        (socket.ReceiveTimeout, socket.SendTimeout) =
            name == SendTimeout ? (socket.ReceiveTimeout, timeout) : (timeout, socket.SendTimeout);
        return 0;
    }

    // The value is an address, or a request as for a membership.
    private static int SetInterface(HostedSocket socket, ReadOnlySpan<byte> value)
    {
        if (value.Length < sizeof(int))
        {
            return ErrorNumber.InvalidArgument;
        }

        (uint address, int index) = value.Length < 2 * sizeof(int) ? (BinaryPrimitives.ReadUInt32BigEndian(value), 0) : InterfaceIn(value);
        return !HasInterface(socket, address, index) ? ErrorNumber.AddressNotAvailable
            : Store(socket, IPLevel, MulticastInterface, (int)BinaryPrimitives.ReverseEndianness(address));
    }

    // The network between the machines has only IPv4, so a group of IPv6 has no senders.
    private static int Join(UdpSocket socket, int name, ReadOnlySpan<byte> request)
    {
        const int RequestBytes = 8, RequestBytesV6 = 20;
        bool isV6 = name is AddMembershipV6 or DropMembershipV6;
        if (request.Length < (isV6 ? RequestBytesV6 : RequestBytes) || isV6)
        {
            return request.Length >= RequestBytesV6 && request[0] == byte.MaxValue ? 0 : ErrorNumber.InvalidArgument;
        }

        (uint address, int index) = InterfaceIn(request);
        return !HasInterface(socket, address, index) ? ErrorNumber.NoDevice
            : socket.Join(BinaryPrimitives.ReadUInt32BigEndian(request), joins: name == AddMembership);
    }

    // A request has the group, the address of the interface, and perhaps its index.
    private static (uint Address, int Index) InterfaceIn(ReadOnlySpan<byte> request) =>
        (BinaryPrimitives.ReadUInt32BigEndian(request[4..]), request.Length < 12 ? 0 : BitConverter.ToInt32(request[8..]));

    private static bool HasInterface(HostedSocket socket, uint address, int index) => index == 0
        ? MachineAddresses.CanBind(socket.Process.Machine, address)
        : index > 0 && index <= MachineAddresses.InterfacesOf(socket.Process.Machine).Length;

    private static int[] TimeOf(int milliseconds) =>
        milliseconds < 0 ? [0, 0, 0, 0] : [milliseconds / 1000, 0, milliseconds % 1000 * 1000, 0];

    /// <summary>Of TCP_INFO, only the state and <c>tcpi_bytes_received</c> are simulated.</summary>
    private static int[] InfoOf(TcpSocket socket)
    {
        const int Established = 1, Connecting = 2, Closed = 7, CloseWait = 8, Listening = 10, Words = 58, BytesReceivedAt = 32;
        int[] words = new int[Words];
        words[0] = socket.IsListening ? Listening : socket.IsConnecting ? Connecting : socket.IsHungUp ? Closed
            : socket.Poll.HasFlag(PollEvents.ReadHangUp) ? CloseWait : Established;
        (words[BytesReceivedAt], words[BytesReceivedAt + 1]) = ((int)socket.BytesReceived, (int)(socket.BytesReceived >> 32));
        return words;
    }
}
