using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>Location, rotation and retention settings of an audit log.</summary>
public sealed record AuditOptions
{
    /// <summary>Folder of the log. Nothing else may use it.</summary>
    public string Directory { get; init; } = "audit";

    /// <summary>
    /// A file that would grow beyond this many bytes is closed and a new one is started. A larger line gets its own file. At least 1.
    /// </summary>
    public long FileBytesMax { get; init; } = 100L << 20;

    /// <summary>
    /// A file is closed at the next append if its age exceeds this. The age is measured both as the wall-clock distance to its first line,
    /// in either direction, and as the time this process has been writing to it. Greater than zero.
    /// </summary>
    public TimeSpan FileAgeMax { get; init; } = TimeSpan.FromHours(24);

    /// <summary>Whether closed files are compressed.</summary>
    public bool Compress { get; init; } = true;

    /// <summary>
    /// Files whose last line is older than this are removed, oldest first; the newest file never is. Null keeps files forever. Greater than
    /// zero.
    /// </summary>
    public TimeSpan? RetentionAge { get; init; } = TimeSpan.FromDays(365);

    /// <summary>
    /// The oldest files are removed while the total size exceeds this; the newest file never is. Null means no limit. At least 1.
    /// </summary>
    public long? RetentionBytesMax { get; init; }

    /// <summary>How often retention runs and failed compressions are retried. Greater than zero.</summary>
    public TimeSpan MaintenanceInterval { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// When the wall clock jumps by more than an hour relative to the monotonic clock, age-based retention is suspended for this long. Not
    /// negative.
    /// </summary>
    public TimeSpan ClockSettleTime { get; init; } = TimeSpan.FromHours(24);

    /// <summary>A log that has been idle for this time is sealed.</summary>
    internal TimeSpan SealDelay { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Whether the log writes an <see cref="AuditWitness"/>. Only the owner of the surrounding folder can allow that.</summary>
    internal bool HasWitness { get; init; }

    /// <summary>Largest line in bytes; a larger event is refused. 512 to 1 MiB.</summary>
    public int EventBytesMax { get; init; } = 64 << 10;

    /// <summary>Maximum number of bytes that one flush makes durable. <see cref="EventBytesMax"/> to 16 MiB.</summary>
    public int BatchBytesMax { get; init; } = 1 << 20;

    /// <summary>Number of events that may wait for the disk before <see cref="AuditLog.AppendAsync"/> waits for room. At least 1.</summary>
    public int QueueLengthMax { get; init; } = 1024;

    public void Validate()
    {
        ArgumentException.ThrowIfNullOrEmpty(Directory);
        DiskPath.Check(Directory);
        ArgumentOutOfRangeException.ThrowIfLessThan(FileBytesMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(FileAgeMax, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(RetentionAge ?? TimeSpan.MaxValue, TimeSpan.Zero, nameof(RetentionAge));
        ArgumentOutOfRangeException.ThrowIfLessThan(RetentionBytesMax ?? long.MaxValue, 1, nameof(RetentionBytesMax));
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(MaintenanceInterval, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(ClockSettleTime, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(EventBytesMax, 512);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(EventBytesMax, AuditFormat.LineBytesMax);
        ArgumentOutOfRangeException.ThrowIfLessThan(BatchBytesMax, EventBytesMax);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(BatchBytesMax, AuditFormat.BatchBytesMax);
        ArgumentOutOfRangeException.ThrowIfLessThan(QueueLengthMax, 1);
    }
}
