using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using SimGraph.Posix.Sockets;
using LinuxAddress = SimGraph.Posix.Sockets.SocketAddress;
using SystemAddress = System.Net.SocketAddress;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Converts between the socket addresses of this system and those of Linux, which differ only in their first two bytes.</summary>
internal static class SocketAddresses
{
    private const int FamilyBytes = 2;

    public static AddressFamily FamilyOf(HostedSocket socket) =>
        socket is UnixSocket ? AddressFamily.Unix : socket.IsV6 ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork;

    /// <summary>Returns an errno if the address does not suit the socket, or 0.</summary>
    public static int ToLinux(HostedSocket socket, ReadOnlySpan<byte> address, out byte[] converted)
    {
        var given = new SystemAddress(AddressFamily.Unspecified, Math.Max(address.Length, FamilyBytes));
        address.CopyTo(given.Buffer.Span);
        converted = given.Buffer[..given.Size].ToArray();
        (converted[0], converted[1]) = (NumberOf(given.Family), 0);
        return LinuxAddress.Check(socket, converted);
    }

    /// <summary>Writes as much of an address as fits, and returns that length.</summary>
    public static int FromLinux(HostedSocket socket, byte[] address, Span<byte> target)
    {
        int length = Math.Min(address.Length, target.Length);
        address.AsSpan(0, length).CopyTo(target);
        new SystemAddress(FamilyOf(socket)).Buffer.Span[..Math.Min(FamilyBytes, length)].CopyTo(target);
        return length;
    }

    /// <summary>Writes the socket's own address or that of its peer, and returns its length.</summary>
    public static int Write(HostedSocket socket, bool ofPeer, Span<byte> target) =>
        FromLinux(socket, LinuxAddress.Of(socket, ofPeer), target);

    public static IPEndPoint EndPointOf(bool isV6, uint address, int port) => new(
        isV6 ? new IPAddress(LinuxAddress.Of(isV6, address, port).AsSpan(8, 16)) : AddressOf(address), port);

    public static IPAddress AddressOf(uint address) => new(BinaryPrimitives.ReverseEndianness(address));

    private static byte NumberOf(AddressFamily family) => family switch
    {
        AddressFamily.Unix => LinuxAddress.FamilyUnix,
        AddressFamily.InterNetwork => LinuxAddress.FamilyV4,
        AddressFamily.InterNetworkV6 => LinuxAddress.FamilyV6,
        _ => byte.MaxValue,
    };
}
