using SimGraph.Simulation.Disk;

namespace SimGraph.Simulation.Kernel;

/// <summary>What is peculiar to a machine.</summary>
public sealed record MachineOptions
{
    /// <summary>How far its wall clock is ahead of the world's at the start; may be negative.</summary>
    public TimeSpan WallClockOffset { get; init; }

    /// <summary>How much faster (or slower, if negative) its clocks run, in parts per million; within ±500,000.</summary>
    public int ClockDriftPartsPerMillion { get; init; }

    /// <summary>
    /// Whether its monotonic clock stands still while it is suspended (<see cref="Machine.Suspend"/>), as CLOCK_MONOTONIC of Linux does.
    /// A lease that is counted on such a clock outlives the suspension.
    /// False at first: the real side of the seams counts the time of a suspension.
    /// </summary>
    public bool ClockStopsWhileSuspended { get; init; }

    /// <summary>
    /// A machine whose disk it uses instead of one of its own, as two containers on one host that mount the same folder do. Null at
    /// first. They see each other's
    /// files and locks at once, one may crash without the other, and their power fails together.
    /// </summary>
    public Machine? SharesDiskOf { get; init; }

    /// <summary>How its disk behaves at first.</summary>
    public DiskFaultOptions Disk { get; init; } = DiskFaultOptions.None;

    /// <summary>
    /// Whether disk reads, and network calls that may wait for the other side, need a token that the stop of their task cancels. Any other
    /// token is a violation, <c>liveness.stop-unheard</c>: a slow disk or a silent peer would delay the stop. For programs that make no
    /// such calls in order to stop; false at first.
    /// </summary>
    public bool StopsAreHeard { get; init; }

    /// <summary>
    /// Whether it is a violation, <c>disk.change-not-awaited</c>, that a file is written, flushed or given another length while an earlier
    /// write or change of length of the same file is under way, or that a task begins any call of the disk, or is woken by anything else,
    /// while a change or a flush that it began itself is. For programs that do one change after the other: a call that nobody awaits
    /// shows, also where it does no harm this time. False at first.
    /// </summary>
    public bool ChangesAreAwaited { get; init; }

    /// <summary>
    /// Whether it is a violation, <c>leak.not-awaited</c>, that a task writes to a connection, connects a message socket, or closes a
    /// file, lock, connection or listener, and does not await that before it waits for anything else. Such calls mostly end at once, which
    /// hides the mistake until a peer is slow or the connection uses TLS. False at first.
    /// </summary>
    public bool CallsAreAwaited { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Math.Abs(ClockDriftPartsPerMillion), 500_000, nameof(ClockDriftPartsPerMillion));
        ArgumentNullException.ThrowIfNull(Disk);
        Disk.Validate();
    }
}
