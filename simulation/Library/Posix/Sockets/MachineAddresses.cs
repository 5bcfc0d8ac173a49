using System.Buffers.Binary;
using System.Net;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Sockets;

/// <summary>Maps the simulator's machine names to the IPv4 addresses that hosted programs see. The first machine is 10.0.0.1.</summary>
internal static class MachineAddresses
{
    public const uint Loopback = 0x7F000001;
    public const uint Broadcast = 0xFFFFFFFF;

    /// <summary>Stands for <c>::1</c>, the only IPv6 address of a machine.</summary>
    public const uint LoopbackV6 = 1;

    /// <summary>Stands for any other IPv6 address.</summary>
    public const uint UnknownV6 = 2;

    /// <summary>See <see cref="AddSilentMachine"/>. The lowest address, so it stays first if a program sorts them.</summary>
    public const uint Silent = Network;

    private const uint Network = 0x0A000000;
    private const string SilentName = "dead-address";

    public static bool IsLoopback(uint address) => address >> 24 == Loopback >> 24 || address == LoopbackV6;

    public static bool IsMulticast(uint address) => address >> 28 == 0xE;

    public static bool IsLocal(Machine machine, uint address) => IsLoopback(address) || address == Of(machine);

    /// <summary>Machines that share a disk stand for two processes on one host, so each may bind the address of the other.</summary>
    public static bool CanBind(Machine machine, uint address) => address == 0 || IsLoopback(address)
        || machine.World.AllMachines.Any(other => other.Disk == machine.Disk && Of(other) == address);

    /// <summary>The scenario's own machine follows all others. A machine whose name is an address has that one.</summary>
    public static uint Of(Machine machine) => machine.Name switch
    {
        SilentName => Silent,
        [>= '1' and <= '9', ..] when IPAddress.TryParse(machine.Name, out IPAddress? named) && $"{named}" == machine.Name =>
            BinaryPrimitives.ReadUInt32BigEndian(named.GetAddressBytes()),
        _ => Network + (machine.Index == 0 ? 256 : (uint)machine.Index),
    };

    /// <summary>The network interfaces of a machine, in the order of their indexes.</summary>
    public static (string Name, uint Address)[] InterfacesOf(Machine machine) => [("lo", Loopback), ("eth0", Of(machine))];

    /// <summary>Adds a machine that never boots, so that connects to <see cref="Silent"/> hang. Idempotent.</summary>
    public static void AddSilentMachine(World world)
    {
        if (Of(world, SilentName) is null)
        {
            world.AddMachine(SilentName, new MachineOptions());
        }
    }

    /// <summary>Resolves a host name, or returns null if it is unknown.</summary>
    public static uint? Of(World world, string name)
    {
        if (name == "localhost")
        {
            return Loopback;
        }

        foreach (Machine machine in world.Machines)
        {
            if (string.Equals(machine.Name, name, StringComparison.OrdinalIgnoreCase))
            {
                return Of(machine);
            }
        }

        return null;
    }

    /// <summary>Resolves an address as seen from a machine, or returns null if no machine has it.</summary>
    public static NetworkAddress? Find(Machine from, uint address, int port)
    {
        if (IsLoopback(address) || address == 0)
        {
            return new NetworkAddress(from.Name, port);
        }

        foreach (Machine machine in from.World.AllMachines)
        {
            if (Of(machine) == address)
            {
                return new NetworkAddress(machine.Name, port);
            }
        }

        return null;
    }
}
