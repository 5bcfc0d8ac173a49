using System.Collections.Immutable;
using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>The faults of cluster runs. None destroys flushed data of a member, so all members may suffer them at the same time.</summary>
internal static class ClusterFaults
{
    /// <summary>The kinds that scripts and events draw for members.</summary>
    public static ImmutableArray<MachineFaultKind> Scripted { get; } =
    [
        Crash, PowerLoss, PowerLossOfAll, Stop, Pause, CutOff, CutFromPeers, OneWayCut, Split, Clog, ClockJump, ClockDrift, DiskFull,
        FailedFlush, StopOnHungDisk, StopWhileStarting, Suspend, StartTwice, FailingDevice, DnsFailure, Bufferbloat,
    ];

    /// <summary>Includes the kinds that only rare sites and starvation draw.</summary>
    public static FaultList OfMembers { get; } = new([.. Scripted, FailedDiskCall, SlowDiskCall, ResetConnections, Starve]);

    /// <summary>The kinds that the machines of the workloads tolerate too. A member only crashes where another machine is wiped.</summary>
    public static FaultList OfAnyMachine { get; } = new(
        [.. FaultDraws.ScriptKinds, FailedDiskCall, SlowDiskCall, ResetConnections, Starve, ReadError, DiskFull, DiskStall]);

    /// <summary>The kinds that sweeps may add.</summary>
    public static IReadOnlyList<MachineFaultKind> Swept { get; } =
        [FailedDiskCall, SlowDiskCall, Crash, PowerLoss, Stop, ResetConnections, CutFromPeers, Starve];
}
