using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>Selects the faults of <see cref="RandomFaults"/>.</summary>
public sealed record RandomFaultOptions
{
    // FailedFlush is not a default, because even SQLite's write-ahead log loses data under it, which an application cannot repair.
    // The bytes of the failed flush stay readable but are not durable, so the next process builds on data that a power loss removes.
    private static readonly MachineFaultKind[] Defaults =
        [Crash, PowerLoss, Stop, Pause, CutOff, Clog, DiskFull, DiskStall, ReadError, WriteError];

    private static readonly MachineFaultKind[] Supported =
        [.. Defaults, Partition, Suspend, FailedFlush, Rollback, DeleteFiles, Bufferbloat];

    /// <summary>
    /// The kinds to draw. By default <c>Crash</c>, <c>PowerLoss</c>, <c>Stop</c>, <c>Pause</c>, <c>CutOff</c>, <c>Clog</c>,
    /// <c>DiskFull</c>, <c>DiskStall</c>, <c>ReadError</c> and <c>WriteError</c>. The list may also have <c>Partition</c>, <c>Suspend</c>,
    /// <c>FailedFlush</c> and <c>Bufferbloat</c>, and <c>Rollback</c> and <c>DeleteFiles</c>, which destroy flushed data.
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
    } = [.. Defaults];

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
}
