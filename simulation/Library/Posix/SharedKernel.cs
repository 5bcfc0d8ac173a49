using SimGraph.Posix.Faults;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix;

/// <summary>The state of the kernel that all programs of a run share.</summary>
/// <param name="world">The world of the run.</param>
/// <param name="healed">Wakes the calls that a fault has blocked.</param>
internal sealed class SharedKernel(World world, Action healed)
{
    public DatagramNetwork Datagrams { get; } = new(world);

    /// <summary>Shared, because machines may share a disk.</summary>
    public FileLocks Locks { get; } = new();

    /// <summary>Null if the machines of a disk may write to it in turns.</summary>
    public DiskWriters? Writers { get; init; } = new();

    public RunTraffic Traffic { get; } = new();

    public LoopbackRefusals Refusals { get; } = new();

    public RunCauses Causes { get; init; } = new(world);

    /// <summary>Wakes the calls that a fault has blocked.</summary>
    public Action Healed { get; set; } = healed;

    public SystemCallFaults Faults => field ??= new(() => Healed(), Causes);

    /// <summary>Receives each real path that a program reads or looks for. That of a folder which it lists ends with a slash.</summary>
    public Action<string>? UsingRealPath { get; init; }

    /// <summary>Returns the machines that have a name, including those that are off.</summary>
    public Func<string, IEnumerable<Machine>> MachinesNamed { get; set; } = static _ => [];

    /// <summary>Resolves a name for a machine. Null if the only names are those of the machines.</summary>
    public Func<Machine, string, uint[]>? Names { get; set; }

    /// <summary>Returns where a port of a machine's loopback address leads; null if it stays on that machine.</summary>
    public Func<Machine, int, (Machine Server, int Port)?> PublishedPorts { get; set; } = static (_, _) => null;

    /// <summary>Whether a path of a machine's simulated disk is in a read-only volume.</summary>
    public Func<Machine, string, bool> IsReadOnly { get; set; } = static (_, _) => false;
}
