using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>Copies socket addresses from and to the memory of a program.</summary>
internal static class AddressArguments
{
    private const int FamilyBytes = 2, BytesMax = 128;

    /// <summary>Returns an errno if the address does not suit the socket, or 0.</summary>
    public static int Read(SystemCall call, HostedSocket socket, long source, int length, out byte[] address, bool mayBeUnspecified = false)
    {
        if (length is < FamilyBytes or > BytesMax)
        {
            address = [];
            return ErrorNumber.InvalidArgument;
        }

        address = call.Thread.Read(source, length);
        return mayBeUnspecified && address is [0, 0, ..] ? 0 : SocketAddress.Check(socket, address);
    }

    /// <summary>Writes as much of the address as fits, and replaces the length with the full one. Returns the result of the call.</summary>
    public static long Write(SystemCall call, byte[] address, long target, long lengthAt)
    {
        int room = call.Thread.Read<int>(lengthAt);
        if (room < 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        call.Thread.Write(target, address.AsSpan(0, Math.Min(room, address.Length)));
        call.Thread.Write(lengthAt, address.Length);
        return 0;
    }
}
