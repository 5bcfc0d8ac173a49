using System.Buffers.Binary;
using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Resolves the names and addresses of machines.</summary>
internal static unsafe class HostNameHandlers
{
    private const int HostNotFound = 5;

    /// <summary>The result of a host name lookup.</summary>
    public struct HostEntry
    {
        public byte* CanonicalName;
        public byte** Aliases;
        public byte* IPAddressList;
        public int IPAddressCount;
    }

    public static int GetHostName(byte* name, int length, ref bool real)
    {
        if (Caller.Process is not { } process)
        {
            real = true;
            return 0;
        }

        CallBuffers.PutText(process.Machine.Name, name, length);
        return 0;
    }

    public static int GetDomainName(byte* name, int length, ref bool real)
    {
        real = Caller.Process is null;
        if (!real)
        {
            CallBuffers.PutText(string.Empty, name, length);
        }

        return 0;
    }

    /// <summary>Reverse lookup of an address. The framework never requests a service name.</summary>
    public static int GetNameInfo(
        byte* address, int length, byte isV6, byte* host, int hostLength, byte* service, int serviceLength, int flags, ref bool real)
    {
        if (Caller.Process is not { } process)
        {
            real = true;
            return 0;
        }

        var bytes = new ReadOnlySpan<byte>(address, length);
        string? name = IPAddress.IsLoopback(new IPAddress(bytes)) ? "localhost"
            : MachineAddresses.Find(process.Machine, BinaryPrimitives.ReadUInt32BigEndian(bytes[^sizeof(uint)..]), port: 0)?.Host;
        CallBuffers.PutText(name ?? string.Empty, host, hostLength);
        return name is null ? HostNotFound : 0;
    }

    public static int GetHostEntryForName(byte* name, int addressFamily, HostEntry* entry, ref bool real)
    {
        // The size of one entry: the address, an IPv6 flag and the scope.
        const int AddressBytes = 24;
        const int TryAgain = 1;
        if (Caller.Process is not { } process)
        {
            real = true;
            return 0;
        }

        *entry = default;
        string hostName = Marshal.PtrToStringUTF8((nint)name)!;
        uint[]? addresses = NameServer.Resolve(process, hostName, () => process.WaitDuring(SystemCallFault.DnsStall));
        if (addresses is [] && process.Observer?.Network.TryRedirect(hostName) == true)
        {
            addresses = [MachineAddresses.Loopback];
        }

        if (addresses is null or [])
        {
            process.Observer?.Network.OnUnknownName(hostName);
            return addresses is null ? TryAgain : HostNotFound;
        }

        entry->IPAddressList = (byte*)NativeMemory.AllocZeroed((nuint)addresses.Length, AddressBytes);
        entry->IPAddressCount = addresses.Length;
        for (int i = 0; i < addresses.Length; i++)
        {
            BinaryPrimitives.WriteUInt32BigEndian(new Span<byte>(entry->IPAddressList + (i * AddressBytes), sizeof(uint)), addresses[i]);
        }

        int room = Encoding.UTF8.GetMaxByteCount(hostName.Length) + 1;
        entry->CanonicalName = (byte*)NativeMemory.Alloc((nuint)room);
        CallBuffers.PutText(hostName, entry->CanonicalName, room);
        return 0;
    }

    public static void FreeHostEntry(HostEntry* entry, ref bool real)
    {
        if (Caller.Process is null)
        {
            real = true;
            return;
        }

        NativeMemory.Free(entry->IPAddressList);
        NativeMemory.Free(entry->CanonicalName);
    }
}
