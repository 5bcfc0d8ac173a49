namespace SimGraph.Storage.Log;

/// <summary>Location and limits of a write-ahead log.</summary>
public sealed record WriteAheadLogOptions
{
    /// <summary>Folder of the segments. Nothing else may use it for files named <c>wal-*.log</c> or <c>wal.*</c>.</summary>
    public string Directory { get; init; } = "wal";

    /// <summary>
    /// A segment that would grow beyond this many bytes is closed and a new one is started. A larger batch gets its own segment. At least
    /// 64.
    /// </summary>
    public long SegmentBytesMax { get; init; } = 64L << 20;

    /// <summary>
    /// Largest payload of one entry in bytes, 1 to 1 GiB. A larger payload is refused both on append and during recovery.
    /// </summary>
    public int RecordBytesMax { get; init; } = 16 << 20;

    /// <summary>
    /// Largest <see cref="LogBatch.State"/> in bytes; it is copied into the head of each segment. 1 to <see cref="RecordBytesMax"/>.
    /// </summary>
    public int StateBytesMax { get; init; } = 4 << 10;

    /// <summary>
    /// Bytes of batches that may wait for the disk before <see cref="WriteAheadLog.AppendAsync"/> waits for room. A larger batch is
    /// accepted only into an empty queue. At least 1.
    /// </summary>
    public int QueueBytesMax { get; init; } = 16 << 20;

    /// <summary>Batches that may wait for the disk before <see cref="WriteAheadLog.AppendAsync"/> waits for room. At least 1.</summary>
    public int QueueLengthMax { get; init; } = 4096;

    /// <summary>
    /// Minimum number of zero bytes written ahead of the log's end, so that flushing a batch need not record new blocks or a new length.
    /// More are written when they are used up, in larger amounts for larger batches, but never beyond <see cref="SegmentBytesMax"/>. At
    /// most 4 MiB; 0 disables preallocation.
    /// </summary>
    public int PreallocatedBytes { get; init; } = 64 << 10;

    /// <summary>
    /// Entry payloads of at least this many bytes are stored compressed (LZ4) if that saves an eighth or more. The default, 0, disables
    /// compression, which gains nothing on a disk that writes as fast as the processor compresses.
    /// </summary>
    public int CompressedBytesMin { get; init; }

    /// <summary>
    /// How long <see cref="WriteAheadLog.StopAsync"/> waits for an unresponsive disk. Must be positive, and shorter than the owner's
    /// timeout.
    /// </summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>The mark reaches a batch of commands after this time, so it costs one flush per interval under any load.</summary>
    internal TimeSpan MarkDelay { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Decides whether recovery may cut off a last write that was complete and is damaged, given the intact entries and the term of the
    /// cut. Only an owner that has other copies should agree. By default, the log refuses to open.
    /// </summary>
    internal Func<IReadOnlyList<LogEntry>, ulong, bool>? MayCutDamage { get; init; }

    public void Validate()
    {
        ArgumentException.ThrowIfNullOrEmpty(Directory);
        Runtime.Disk.DiskPath.Check(Directory);
        ArgumentOutOfRangeException.ThrowIfLessThan(SegmentBytesMax, 64);
        ArgumentOutOfRangeException.ThrowIfLessThan(RecordBytesMax, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(RecordBytesMax, 1 << 30);
        ArgumentOutOfRangeException.ThrowIfLessThan(StateBytesMax, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(StateBytesMax, RecordBytesMax);
        ArgumentOutOfRangeException.ThrowIfLessThan(QueueBytesMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(QueueLengthMax, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(PreallocatedBytes);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(PreallocatedBytes, 4 << 20);
        ArgumentOutOfRangeException.ThrowIfNegative(CompressedBytesMin);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(StopLimit, TimeSpan.Zero);
    }
}
