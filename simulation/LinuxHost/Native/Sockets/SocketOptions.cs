using System.Runtime.InteropServices;
using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>Translates <c>setsockopt</c> and <c>getsockopt</c>. An option without an effect can still be set and read back.</summary>
internal static class SocketOptions
{
    private const int SocketLevel = 1, TcpLevel = 6, UdpLevel = 17, V6Level = 41;
    private const int ReuseAddress = 2, Type = 3, Error = 4, Broadcast = 6, KeepAlive = 9, Linger = 13, ReusePort = 15;
    private const int PeerCredentials = 17, ReceiveTimeout = 20, SendTimeout = 21, IsListening = 30, Protocol = 38, Domain = 39;
    private const int NoDelay = 1, SegmentSize = 2, KeepAliveIdle = 4, KeepAliveInterval = 5, KeepAliveCount = 6, TcpInfo = 11;
    private const int UserTimeout = 18;

    public static long Set(SystemCall call, HostedSocket socket, int level, int name, long address, int length)
    {
        int needed = (level, name) switch
        {
            (SocketLevel, Linger) => 2 * sizeof(int),
            (SocketLevel, ReceiveTimeout or SendTimeout) => 2 * sizeof(long),
            (SocketLevel or TcpLevel, _) => sizeof(int),
            _ => 1,
        };
        if (!HasLevel(socket, level) || length < needed)
        {
            return HasLevel(socket, level) ? -ErrorNumber.InvalidArgument
                : socket is UnixSocket ? -ErrorNumber.NotSupported : -ErrorNumber.NoProtocolOption;
        }

        int value = length < sizeof(int) ? call.Thread.Read<byte>(address) : call.Thread.Read<int>(address);
        switch (level, name)
        {
            case (SocketLevel, Type or Error or PeerCredentials or IsListening or Protocol or Domain):
            case var _ when IsMissing(level, name):
                return -ErrorNumber.NoProtocolOption;
            case (TcpLevel, KeepAliveIdle or KeepAliveInterval) when value is < 1 or > short.MaxValue:
            case (TcpLevel, KeepAliveCount) when value is < 1 or > sbyte.MaxValue:
            case (TcpLevel, UserTimeout) when value < 0:
                return -ErrorNumber.InvalidArgument;
            case (SocketLevel, Linger):
                socket.Linger = value == 0 ? null : (int)Math.Min(call.Thread.Read<uint>(address + sizeof(int)), int.MaxValue);
                return 0;
            case (SocketLevel, ReceiveTimeout or SendTimeout):
                return SetTimeout(socket, name, call.Thread.Read<TimeValue>(address).ToNanoseconds(TimeValue.Microsecond));
            case (SocketLevel, ReuseAddress or ReusePort or Broadcast or KeepAlive) or (TcpLevel, NoDelay):
                value = value == 0 ? 0 : 1;
                break;
        }

        socket[OptionOf(socket, level, name)] = value;
        return 0;
    }

    public static long Get(SystemCall call, HostedSocket socket, int level, int name, long address, long lengthAt)
    {
        int room = call.Thread.Read<int>(lengthAt);
        if (room < 0 || !HasLevel(socket, level))
        {
            return room < 0 ? -ErrorNumber.InvalidArgument : -ErrorNumber.NotSupported;
        }

        if (IsMissing(level, name))
        {
            return -ErrorNumber.NoProtocolOption;
        }

        int[] words = (level, name) switch
        {
            (SocketLevel, Error) => [socket.TakeError()],
            (SocketLevel, Linger) => [socket.Linger is null ? 0 : 1, socket.Linger ?? 0],
            (SocketLevel, ReceiveTimeout) => TimeOf(socket.ReceiveTimeout),
            (SocketLevel, SendTimeout) => TimeOf(socket.SendTimeout),
            (SocketLevel, PeerCredentials) => socket is UnixSocket { Peer: { } peer } ? CredentialsOf(call, peer.Owner)
                : [0, -1, -1],
            (SocketLevel, Protocol) => [socket is TcpSocket ? 6 : socket is UdpSocket ? 17 : 0],
            (SocketLevel, Domain) => [SocketAddress.Of(socket, ofPeer: false)[0]],
            (TcpLevel, SegmentSize) => [socket.IsConnected ? 1448 : 536],
            (TcpLevel, TcpInfo) => InfoOf((TcpSocket)socket),
            _ => [socket[OptionOf(socket, level, name)]],
        };
        int length = Math.Min(room, words.Length * sizeof(int));
        call.Thread.Write(address, MemoryMarshal.AsBytes(words.AsSpan())[..length]);
        call.Thread.Write(lengthAt, length);
        return 0;
    }

    // Programs probe for these. After a success they would rely on the kernel to encrypt, segment or report something.
    private static bool IsMissing(int level, int name)
    {
        const int PeerLabel = 31, Timestamping = 37, PeerGroups = 59, ZeroCopy = 60, PassProcess = 76, PeerProcess = 77;
        const int KernelTls = 31, ZeroCopyReceive = 35, QueuedBytes = 36, Segmentation = 103, Coalescing = 104;
        return (level, name) is (SocketLevel, PeerLabel or Timestamping or PeerGroups or ZeroCopy or PassProcess or PeerProcess)
            or (TcpLevel, KernelTls or ZeroCopyReceive or QueuedBytes) or (UdpLevel, Segmentation or Coalescing);
    }

    // For UDP, SO_REUSEADDR lets sockets share a port, as SO_REUSEPORT does.
    private static SocketOption OptionOf(HostedSocket socket, int level, int name) =>
        (socket, level, name) is (UdpSocket, SocketLevel, ReuseAddress) ? SocketOption.ReuseAddress : SocketOption.OfLinux(level, name);

    private static bool HasLevel(HostedSocket socket, int level) =>
        level == SocketLevel || (level == TcpLevel ? socket is TcpSocket : level == V6Level ? socket.IsV6 : socket is not UnixSocket);

    private static long SetTimeout(HostedSocket socket, int name, long nanoseconds)
    {
        if (nanoseconds < 0)
        {
            return -ErrorNumber.OutOfDomain;
        }

        long rounded = (nanoseconds + TimeValue.Millisecond - 1) / TimeValue.Millisecond;
        int timeout = rounded is 0 or > int.MaxValue ? Timeout.Infinite : (int)rounded;
        (socket.ReceiveTimeout, socket.SendTimeout) =
            name == SendTimeout ? (socket.ReceiveTimeout, timeout) : (timeout, socket.SendTimeout);
        return 0;
    }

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

    private static int[] CredentialsOf(SystemCall call, int id)
    {
        (int user, int group) = (call.Program.Processes.Find(process => process.Id == id) ?? call.Process).Credentials.Owner;
        return [id, user, group];
    }
}
