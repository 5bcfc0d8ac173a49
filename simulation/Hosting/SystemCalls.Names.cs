using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Services;
using SimGraph.Hosting.Sockets;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    /// <summary>What a name resolves to.</summary>
    public struct HostEntry
    {
        public byte* CanonicalName;
        public byte** Aliases;
        public byte* IPAddressList;
        public int IPAddressCount;
    }

    public static int GetHostName(byte* name, int length, ref bool real)
    {
        if (Caller is not { } process)
        {
            real = true;
            return 0;
        }

        PutText(process.Machine.Name, name, length);
        return 0;
    }

    public static int GetHostEntryForName(byte* name, int addressFamily, HostEntry* entry, ref bool real)
    {
        // An address, whether it is IPv6, and the scope.
        const int AddressBytes = 24;
        const int TryAgain = 1;
        const int HostNotFound = 5;
        if (Caller is not { } process)
        {
            real = true;
            return 0;
        }

        *entry = default;
        string asked = Marshal.PtrToStringUTF8((nint)name)!;
        if (MachineAddresses.Of(process.Machine.World, asked) is not { } address)
        {
            return HostNotFound;
        }

        uint[] addresses = [address];
        if (address != MachineAddresses.Loopback && address != MachineAddresses.Of(process.Machine))
        {
            process.WaitDuring(SystemCallFault.DnsStall);
            if (process.Faults.Strikes(process.Machine, SystemCallFault.DnsFailure))
            {
                return TryAgain;
            }

            if (process.Faults.Strikes(process.Machine, SystemCallFault.DeadAddress))
            {
                addresses = [MachineAddresses.Silent, address];
            }
        }

        entry->IPAddressList = (byte*)NativeMemory.AllocZeroed((nuint)addresses.Length, AddressBytes);
        entry->IPAddressCount = addresses.Length;
        for (int i = 0; i < addresses.Length; i++)
        {
            BinaryPrimitives.WriteUInt32BigEndian(new Span<byte>(entry->IPAddressList + (i * AddressBytes), sizeof(uint)), addresses[i]);
        }

        int room = Encoding.UTF8.GetMaxByteCount(asked.Length) + 1;
        entry->CanonicalName = (byte*)NativeMemory.Alloc((nuint)room);
        PutText(asked, entry->CanonicalName, room);
        return 0;
    }

    public static void FreeHostEntry(HostEntry* entry, ref bool real)
    {
        if (Caller is null)
        {
            real = true;
            return;
        }

        NativeMemory.Free(entry->IPAddressList);
        NativeMemory.Free(entry->CanonicalName);
    }

    private static void PutText(string text, byte* target, int room)
    {
        var bytes = new Span<byte>(target, room);
        bytes[Encoding.UTF8.GetBytes(text, bytes[..^1])] = 0;
    }
}
