using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>The requests of <c>ioctl</c> that describe network interfaces. The JVM and <c>if_nametoindex</c> have no fallback.</summary>
internal static class InterfaceRequests
{
    private const int GetName = 0x8910, GetAll = 0x8912, GetFlags = 0x8913, GetAddress = 0x8915, GetBroadcast = 0x8919;
    private const int GetMask = 0x891B, GetMtu = 0x8921, GetHardware = 0x8927, GetIndex = 0x8933;

    // An ifreq is a name followed by a value.
    private const int NameBytes = 16, RequestBytes = 40;
    private const uint HostBits = uint.MaxValue >> RouteSocket.PrefixBits;

    public static bool Includes(int request) =>
        request is GetName or GetAll or GetFlags or GetAddress or GetBroadcast or GetMask or GetMtu or GetHardware or GetIndex;

    public static long Answer(NativeThread thread, int request, long argument)
    {
        List<(string Name, uint Address)> all = [.. MachineAddresses.InterfacesOf(thread.Process.Program.Machine)];
        if (request == GetAll)
        {
            return List(thread, argument, [.. all.SelectMany(static one => Entry(one.Name, AddressOf(one.Address)))]);
        }

        int index = request == GetName ? thread.Read<int>(argument + NameBytes) - 1
            : all.FindIndex(one => one.Name == thread.ReadText(argument));
        if ((uint)index >= all.Count)
        {
            return -ErrorNumber.NoDevice;
        }

        (string name, uint address) = all[index];
        byte[] value = request switch
        {
            GetFlags => BitConverter.GetBytes((short)RouteSocket.FlagsOf(address)),
            GetAddress => AddressOf(address),
            GetBroadcast => AddressOf(MachineAddresses.IsLoopback(address) ? 0 : address | HostBits),
            GetMask => AddressOf(~HostBits),
            GetMtu => BitConverter.GetBytes(RouteSocket.Mtu),
            GetHardware => [.. BitConverter.GetBytes(RouteSocket.TypeOf(address)), .. RouteSocket.HardwareOf(address)],
            _ => BitConverter.GetBytes(index + 1),
        };
        thread.Write(argument, Entry(name, value).AsSpan());
        return 0;
    }

    // An ifconf is a length and a buffer. Without a buffer, the caller asks for the length.
    private static long List(NativeThread thread, long argument, byte[] entries)
    {
        (int room, long buffer) = (thread.Read<int>(argument), thread.Read<long>(argument + sizeof(long)));
        int length = buffer == 0 ? entries.Length : Math.Clamp(room / RequestBytes * RequestBytes, 0, entries.Length);
        thread.Write(buffer, entries.AsSpan(0, buffer == 0 ? 0 : length));
        thread.Write(argument, length);
        return 0;
    }

    private static byte[] AddressOf(uint address) => SocketAddress.Of(isV6: false, address, port: 0);

    private static byte[] Entry(string name, byte[] value)
    {
        byte[] entry = new byte[RequestBytes];
        Encoding.ASCII.GetBytes(name, entry);
        value.CopyTo(entry, NameBytes);
        return entry;
    }
}
