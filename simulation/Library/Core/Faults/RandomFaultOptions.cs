using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>Selects the faults of <see cref="RandomFaults"/>.</summary>
public sealed record RandomFaultOptions
{
    /// <summary>The kinds that find most defects. With the default list, two thirds of the runs have only these.</summary>
    internal static readonly MachineFaultKind[] Common =
        [Crash, PowerLoss, Stop, Pause, CutOff, Clog, DiskFull, DiskStall, ReadError, WriteError];

    private static readonly MachineFaultKind[] Supported = [.. Common.Union(Enum.GetValues<MachineFaultKind>().Where(CanBeDrawn))];
    private static readonly IReadOnlyList<MachineFaultKind> Defaults = [.. Supported.Where(static kind => !FaultKinds.IsOptIn(kind))];

    /// <summary>
    /// The kinds to draw. By default those that any production system meets: machines that end or pause, broken and slow links, resets,
    /// lost responses, failures of DNS, wrong clocks, and disks that fill up, stall or fail a call. Those that need replication or a
    /// storage engine must be listed, such as <c>Wipe</c>, <c>StartTwice</c> and <c>FailedFlush</c>.
    /// </summary>
    /// <exception cref="ArgumentException">The list is empty, or has another kind.</exception>
    public IReadOnlyList<MachineFaultKind> Kinds
    {
        get;
        init
        {
            ArgumentNullException.ThrowIfNull(value, nameof(Kinds));
            field = value.Count > 0 && value.All(Supported.Contains) ? [.. Supported.Where(value.Contains)]
                : throw new ArgumentException(
                    $"expected one or more of {string.Join(", ", Supported)}, but got [{string.Join(", ", value)}]", nameof(Kinds));
        }
    } = Defaults;

    /// <summary>How long one fault lasts at most. By default half the time of the faults, or 3 seconds if that is more.</summary>
    /// <exception cref="ArgumentOutOfRangeException">It is less than a millisecond.</exception>
    public TimeSpan? LongestOutage
    {
        get;
        init
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(value ?? TimeSpan.MaxValue, TimeSpan.FromMilliseconds(1), nameof(LongestOutage));
            field = value;
        }
    }

    /// <summary>
    /// Returns a number that changes whenever the system does its work, such as a count of acknowledged writes. If it stalls while most of
    /// the machines are healthy and connected, the faults stay as they are, and the run fails after a minute without progress. The clients
    /// must keep working while the faults last. By default no progress is demanded.
    /// </summary>
    public Func<long>? Progress { get; init; }

    /// <summary>A stall is the pause of a single thread.</summary>
    internal TimeSpan LongestStall => !Kinds.Contains(Pause) ? TimeSpan.Zero
        : LongestOutage < RandomMachineFaults.DurationMax ? LongestOutage.Value : RandomMachineFaults.DurationMax;

    internal bool HasDefaultKinds => ReferenceEquals(Kinds, Defaults);

    // The others need a call in progress, several steps, a second build or the help of the scenario.
    private static bool CanBeDrawn(MachineFaultKind kind) => !FaultKinds.IsOfCall(kind)
        && kind is not (FailedDiskCall or SlowDiskCall or StopOnHungDisk or StopWhileStarting or Upgrade or Clone or Starve);
}
