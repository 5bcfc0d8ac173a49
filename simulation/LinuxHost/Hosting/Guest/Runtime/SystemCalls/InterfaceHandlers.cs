using System.Buffers.Binary;
using System.Net.NetworkInformation;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Each machine has the network interfaces <c>lo</c> and <c>eth0</c>.</summary>
internal static unsafe class InterfaceHandlers
{
    private const int InterfaceNameBytes = 16;
    private const int InterfaceBytes = 56;

    /// <summary>The address is longer in the framework (<see cref="InterfaceBytes"/>), so the fields after it stay zero.</summary>
    public struct InterfaceInfo
    {
        public fixed byte Name[InterfaceNameBytes];
        public long Speed;
        public int Index;
        public int Mtu;
        public ushort HardwareType;
        public byte State;
        public byte AddressLength;
        public fixed byte Address[8];
        public byte SupportsMulticast;
        public fixed byte Padding[3];
    }

    public struct InterfaceAddress
    {
        public int Index;
        public fixed byte Address[16];
        public byte AddressLength;
        public byte PrefixLength;
        public fixed byte Padding[2];
    }

    public static int GetNetworkInterfaces(
        int* interfaceCount, InterfaceInfo** interfaces, int* addressCount, InterfaceAddress** addresses, ref bool real)
    {
        if (Caller.Process is not { } process)
        {
            real = true;
            return 0;
        }

        (string Name, uint Address)[] all = MachineAddresses.InterfacesOf(process.Machine);

        // The framework frees both arrays as one block.
        *interfaceCount = *addressCount = all.Length;
        *interfaces = (InterfaceInfo*)NativeMemory.AllocZeroed((nuint)all.Length, (nuint)(InterfaceBytes + sizeof(InterfaceAddress)));
        *addresses = (InterfaceAddress*)((byte*)*interfaces + (all.Length * InterfaceBytes));
        for (int i = 0; i < all.Length; i++)
        {
            var info = new InterfaceInfo
            {
                Speed = -1,
                Index = i + 1,
                Mtu = 1500,
                HardwareType =
                    (ushort)(MachineAddresses.IsLoopback(all[i].Address) ? NetworkInterfaceType.Loopback : NetworkInterfaceType.Ethernet),
                State = (byte)OperationalStatus.Up,
                AddressLength = 6,
            };
            var address = new InterfaceAddress { Index = i + 1, AddressLength = sizeof(uint), PrefixLength = 8 };
            CallBuffers.PutText(all[i].Name, info.Name, InterfaceNameBytes);
            BinaryPrimitives.WriteUInt32BigEndian(new Span<byte>(address.Address, sizeof(uint)), all[i].Address);

            // Programs derive the id of a node from the hardware address, so it differs between machines.
            BinaryPrimitives.WriteUInt32BigEndian(new Span<byte>(info.Address + 2, sizeof(uint)), all[i].Address);
            *(InterfaceInfo*)((byte*)*interfaces + (i * InterfaceBytes)) = info;
            (*addresses)[i] = address;
        }

        return 0;
    }
}
