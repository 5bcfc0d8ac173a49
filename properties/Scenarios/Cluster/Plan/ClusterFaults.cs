using System.Collections.Immutable;
using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>The faults of cluster runs. None destroys flushed data, so any number of nodes may suffer them at the same time.</summary>
internal static class ClusterFaults
{
    /// <summary>The kinds of the main script.</summary>
    public static ImmutableArray<MachineFaultKind> Scripted { get; } =
    [
        Crash, PowerLoss, PowerLossOfAll, Stop, Pause, CutOff, CutFromPeers, OneWayCut, Split, Clog, ClockJump, ClockDrift, DiskFull,
        FailedFlush, StopOnHungDisk, StopWhileStarting,
    ];

    /// <summary>The kinds that <see cref="SeparateDraws"/> adds to the script. A new kind belongs here.</summary>
    public static ImmutableArray<MachineFaultKind> Separate { get; } = [Suspend, StartTwice, FailingDevice, DnsFailure];

    /// <summary>Includes the kinds that only <see cref="SiteFaults"/> and starvation draw.</summary>
    public static FaultList All { get; } = new(
        [.. Scripted, .. Separate, FailedDiskCall, SlowDiskCall, ResetConnections, Starve],
        (Stop, "GracefulRestart"), (CutOff, "Isolate"), (DnsFailure, "NamesFail"));

    /// <summary>The kinds that sweeps may add.</summary>
    public static IReadOnlyList<MachineFaultKind> Swept { get; } =
        [FailedDiskCall, SlowDiskCall, Crash, PowerLoss, Stop, ResetConnections, CutFromPeers, Starve];
}
