using System.Runtime.InteropServices;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>Translates <c>setsockopt</c> and <c>getsockopt</c>. An option that is not simulated can still be set and read back.</summary>
internal static class SocketOptions
{
    private const int PeerCredentials = 17, ValueBytesMax = 256;

    public static long Set(SystemCall call, HostedSocket socket, int level, int name, long address, int length)
    {
        byte[] value = length > 0 ? call.Thread.Read(address, Math.Min(length, ValueBytesMax)) : [];
        int error = length < 0 ? ErrorNumber.InvalidArgument : OptionCalls.Set(socket, level, name, value);
        if (error != ErrorNumber.NotImplemented)
        {
            return -error;
        }

        socket[SocketOption.OfLinux(level, name)] = value.Length < sizeof(int) ? value.FirstOrDefault() : BitConverter.ToInt32(value);
        return 0;
    }

    public static long Get(SystemCall call, HostedSocket socket, int level, int name, long address, long lengthAt)
    {
        int room = call.Thread.Read<int>(lengthAt);
        if (room < 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        Span<byte> value = new byte[Math.Min(room, ValueBytesMax)];
        int error = OptionCalls.Get(socket, level, name, value, out int length);
        if (error == ErrorNumber.NotImplemented)
        {
            int[] words = (level, name) != (OptionRule.SocketLevel, PeerCredentials) ? [socket[SocketOption.OfLinux(level, name)]]
                : socket is UnixSocket { Peer: { } peer } ? CredentialsOf(call, peer.Owner) : [0, -1, -1];
            value = MemoryMarshal.AsBytes(words.AsSpan());
            (error, length) = (0, Math.Min(room, value.Length));
        }

        if (error == 0)
        {
            call.Thread.Write(address, value[..length]);
            call.Thread.Write(lengthAt, length);
        }

        return -error;
    }

    private static int[] CredentialsOf(SystemCall call, int id)
    {
        (int user, int group) = (call.Program.Processes.Find(process => process.Id == id) ?? call.Process).Credentials.Owner;
        return [id, user, group];
    }
}
