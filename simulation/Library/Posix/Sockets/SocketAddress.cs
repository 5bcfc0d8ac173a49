using System.Buffers.Binary;
using System.Text;

namespace SimGraph.Posix.Sockets;

/// <summary>
/// Reads and writes a Linux <c>sockaddr</c>: family and port, then an IPv4 address at byte 4 or an IPv6 address at byte 8. IPv6 sockets use
/// machine addresses in the form <c>::ffff:a.b.c.d</c>, and also accept <c>::</c> and <c>::1</c>.
/// </summary>
internal static class SocketAddress
{
    public const byte FamilyUnix = 1;
    public const byte FamilyV4 = 2;
    public const byte FamilyV6 = 10;
    private const int LengthV4 = 16;
    private const int LengthV6 = 28, LengthV6Min = 24;
    private const int LengthUnixMax = 110;
    private const int MappedAt = 20;

    /// <summary>Returns an errno if an address does not suit a socket, or 0.</summary>
    public static int Check(HostedSocket socket, ReadOnlySpan<byte> bytes) => (socket, (int)BitConverter.ToUInt16(bytes)) switch
    {
        (UnixSocket, var family) => family == FamilyUnix && bytes.Length <= LengthUnixMax ? 0 : ErrorNumber.InvalidArgument,
        (UdpSocket, FamilyV4) when bytes.Length >= LengthV4 => 0,
        _ when bytes.Length < (socket.IsV6 ? LengthV6Min : LengthV4) => ErrorNumber.InvalidArgument,
        (_, var family) => family == (socket.IsV6 ? FamilyV6 : FamilyV4) ? 0 : ErrorNumber.FamilyNotSupported,
    };

    public static (uint Address, int Port) Read(ReadOnlySpan<byte> bytes)
    {
        bool isV4 = bytes[0] == FamilyV4;
        uint address = BinaryPrimitives.ReadUInt32BigEndian(bytes[(isV4 ? 4 : MappedAt)..]);
        int port = BinaryPrimitives.ReadUInt16BigEndian(bytes[2..]);
        if (isV4)
        {
            return (address, port);
        }

        ReadOnlySpan<byte> prefix = bytes[8..MappedAt];
        bool isMapped = prefix.TrimStart((byte)0) is [0xFF, 0xFF];
        bool isSpecial = !prefix.ContainsAnyExcept((byte)0) && address <= MachineAddresses.LoopbackV6;
        return (isMapped || isSpecial ? address : MachineAddresses.UnknownV6, port);
    }

    /// <summary>Reads the address of a peer, where the wildcard means this machine.</summary>
    public static (uint Address, int Port) ReadTarget(ReadOnlySpan<byte> bytes)
    {
        (uint address, int port) = Read(bytes);
        bool isV6 = bytes[0] != FamilyV4 && bytes[MappedAt - 1] == 0;
        return (address != 0 ? address : isV6 ? MachineAddresses.LoopbackV6 : MachineAddresses.Loopback, port);
    }

    /// <summary>The path in a <c>sockaddr_un</c>, or the abstract name with its leading zero.</summary>
    public static string ReadUnix(ReadOnlySpan<byte> bytes)
    {
        string name = Encoding.UTF8.GetString(bytes[2..]);
        return name.StartsWith('\0') ? name : name.Split('\0')[0];
    }

    /// <summary>Returns the address of a socket, or that of its peer.</summary>
    public static byte[] Of(HostedSocket socket, bool ofPeer)
    {
        string? name = socket switch
        {
            UnixSocket unix => ofPeer ? unix.Peer!.Name : unix.Name,
            { UnixPeer: { } path } => ofPeer ? path : string.Empty,
            _ => null,
        };
        if (name is null)
        {
            return ofPeer ? Of(socket.IsV6, socket.RemoteAddress, socket.RemotePort)
                : Of(socket.IsV6, socket.LocalAddress, socket.LocalPort);
        }

        return [FamilyUnix, 0, .. Encoding.UTF8.GetBytes(name is [] or ['\0', ..] ? name : name + '\0')];
    }

    public static byte[] Of(bool isV6, uint address, int port)
    {
        byte[] target = new byte[isV6 ? LengthV6 : LengthV4];
        target[0] = isV6 ? FamilyV6 : FamilyV4;
        BinaryPrimitives.WriteUInt16BigEndian(target.AsSpan(2), (ushort)port);
        if (!isV6)
        {
            BinaryPrimitives.WriteUInt32BigEndian(target.AsSpan(4), address);
        }
        else if (address != 0)
        {
            target[MappedAt - 2] = target[MappedAt - 1] = address == MachineAddresses.LoopbackV6 ? (byte)0 : (byte)0xFF;
            BinaryPrimitives.WriteUInt32BigEndian(target.AsSpan(MappedAt), address);
        }

        return target;
    }
}
