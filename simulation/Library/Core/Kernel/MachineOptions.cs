// RequiresStopTokens is off by default, because some programs must read from the disk or the network while they stop. Of the disk's calls
// it checks only reads, because writes after a stop finish accepted work. A network call counts even if closing the connection would end
// it: the task that closes it may be stopped first, or hang. Waits for mailboxes and signals are not checked, because closing them ends
// the wait.

using System.Collections.ObjectModel;
using System.Globalization;
using SimGraph.Simulation.Disk;

namespace SimGraph.Simulation.Kernel;

/// <summary>The settings of one machine.</summary>
public sealed record MachineOptions
{
    /// <summary>How far its wall clock is ahead of the world's at the start; may be negative.</summary>
    public TimeSpan WallClockOffset { get; init; }

    /// <summary>How much faster (or slower, if negative) its clocks run, in parts per million; within ±500,000.</summary>
    public int ClockDriftPartsPerMillion { get; init; }

    /// <summary>
    /// Whether the monotonic clock freezes during <see cref="Machine.Suspend"/>, as CLOCK_MONOTONIC does on Linux. A lease measured with
    /// such a clock outlives the suspension. Default false, because the real platform's clock counts suspended time.
    /// </summary>
    public bool ClockStopsWhileSuspended { get; init; }

    /// <summary>
    /// A machine whose disk this machine uses instead of its own, like two containers on one host that mount the same folder. Default null.
    /// The two see each other's files and locks immediately, can crash independently, and lose power together.
    /// </summary>
    public Machine? SharesDiskOf { get; init; }

    /// <summary>The initial fault options of the machine's disk.</summary>
    public DiskFaultOptions Disk { get; init; } = DiskFaultOptions.None;

    /// <summary>
    /// Whether a power loss may undo the creation, deletion or renaming of a file, although a later change of another name in the same
    /// folder survives. POSIX allows that, so it reveals a missing flush of the folder between the two. Default false, as on ext4 and XFS.
    /// </summary>
    public bool ReordersNames { get; init; }

    /// <summary>
    /// Whether disk reads, and network calls that may wait for a peer, must use a token that is cancelled when their task is stopped. Any
    /// other token causes the violation <c>liveness.stop-unheard</c>, because a slow disk or a silent peer would delay the stop. Suitable
    /// for programs that make no such calls while stopping. Default false.
    /// </summary>
    public bool RequiresStopTokens { get; init; }

    /// <summary>
    /// Whether overlapping disk changes cause the violation <c>disk.change-not-awaited</c>. It occurs if a file is written, flushed or
    /// resized while an earlier write or resize of that file is in progress, or if a task starts a disk call or is resumed while its own
    /// change or flush is in progress. For programs that make changes sequentially, this reveals a missing await even when it happens to be
    /// harmless. Default false.
    /// </summary>
    public bool ChangesAreAwaited { get; init; }

    /// <summary>
    /// Whether a task must await a connection write, a message socket connect, or the closing of a file, lock, connection or listener
    /// before it waits for anything else. Otherwise it causes the violation <c>leak.not-awaited</c>. Such calls usually complete
    /// immediately, which hides the bug until a peer is slow or the connection uses TLS. Such a program must also leave nothing
    /// at all when it returns, not even a timer that nothing waits for. Default false.
    /// </summary>
    public bool CallsAreAwaited { get; init; }

    /// <summary>
    /// Whether the program may return while work that it has cancelled still has to end, if that takes no virtual time. Default false: a
    /// stop must await its tasks. Work that takes time, or that waits for good, is a violation either way.
    /// </summary>
    public bool AllowsCancelledLoops { get; init; }

    /// <summary>How long its program may take to end when <c>RandomFaults</c> stops it, up to 30 days. Default 30 seconds.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>What <c>Environment.ProcessorCount</c> returns with SimGraph.Interception, from 1 to 256. Default 2.</summary>
    public int Processors { get; init; } = 2;

    /// <summary>Its local time zone with SimGraph.Interception. Default UTC.</summary>
    public TimeZoneInfo TimeZone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>Its culture with SimGraph.Interception. Default the invariant culture.</summary>
    public CultureInfo Culture { get; init; } = CultureInfo.InvariantCulture;

    /// <summary>
    /// Its environment variables with SimGraph.Interception, in addition to those that the scenario has set before the boot. The variables
    /// of the real computer are visible only to the scenario itself. Default none.
    /// </summary>
    public IReadOnlyDictionary<string, string> Variables { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>
    /// Whether its program reports its waits, leases and requests, and keeps the tight limits of the <see cref="StandingRules"/>. Sound
    /// code that was not written for that may fail these checks.
    /// </summary>
    internal bool ReportsObligations { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Math.Abs(ClockDriftPartsPerMillion), 500_000, nameof(ClockDriftPartsPerMillion));
        ArgumentOutOfRangeException.ThrowIfLessThan(Processors, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Processors, 256);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(StopLimit, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(StopLimit, TimeSpan.FromDays(30));
        ArgumentNullException.ThrowIfNull(TimeZone);
        ArgumentNullException.ThrowIfNull(Culture);
        ArgumentNullException.ThrowIfNull(Variables);
        ArgumentNullException.ThrowIfNull(Disk);
        Disk.Validate();
    }
}
