using System.Collections.Immutable;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>A fault that sweeps try, and its priority at each kind of site: low numbers come first, and 0 means never.</summary>
/// <param name="Kind">The kind of fault.</param>
/// <param name="AtChange">The priority at the start of a change on the disk.</param>
/// <param name="AtRead">The priority at the start of a read. A crash there leaves the same disk as one at the next change.</param>
/// <param name="Elsewhere">The priority at a probe or a call of the network.</param>
internal sealed record SweepFault(MachineFaultKind Kind, int AtChange, int AtRead, int Elsewhere)
{
    private static readonly TimeSpan Brief = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Lasting = TimeSpan.FromSeconds(3);

    public static ImmutableArray<SweepFault> All { get; } =
    [
        new(Crash, 2, 0, 6),
        new(FailedDiskCall, 2, 3, 0),
        new(PowerLoss, 4, 0, 12),
        new(Stop, 6, 8, 10),
        new(Starve, 8, 8, 6),
        new(SlowDiskCall, 10, 10, 0),
        new(ResetConnections, 12, 12, 6),
        new(CutFromPeers, 0, 0, 10),
        new(CutOff, 0, 0, 10),
    ];

    public int PriorityAt(SiteKind site) => site switch
    {
        SiteKind.DiskChange => AtChange,
        SiteKind.DiskRead => AtRead,
        _ => Elsewhere,
    };

    public TriggeredFault<MachineFaultKind> At(in SweepPoint point, int earlierTries) =>
        new(point.At, SweptFaults.EventOf(point.Site), 0, point.Machine, Kind, 0, DurationOf(earlierTries));

    /// <summary>
    /// An ended process first returns at once, before its peers give up the interrupted procedure. Other faults first last long enough
    /// for timeouts. Later tries alternate.
    /// </summary>
    public TimeSpan DurationOf(int earlierTries) => (Kind is Crash or PowerLoss or Stop) == (earlierTries % 2 == 0) ? Brief : Lasting;
}
