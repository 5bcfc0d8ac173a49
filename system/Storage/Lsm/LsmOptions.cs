using SimGraph.Runtime.Disk;
using SimGraph.Storage.Lsm.Tables;

namespace SimGraph.Storage.Lsm;

/// <summary>Location, shape and limits of a tree.</summary>
public sealed record LsmOptions
{
    /// <summary>Folder of the tree's files. Nothing else may use it.</summary>
    public string Folder { get; init; } = "tree";

    /// <summary>A memtable that would grow beyond this many bytes is closed and flushed, 1 KiB to 1 GiB. Default 4 MiB.</summary>
    public long MemtableBytes { get; init; } = 4 << 20;

    /// <summary>Memtables that may wait for their flush before writes wait, 1 to 64. Default 2.</summary>
    public int ImmutableMemtablesMax { get; init; } = 2;

    /// <summary>Tables in level 0 that start a compaction, 1 to 1000; those of one flush count as one. Default 4.</summary>
    public int LevelZeroCompactionTables { get; init; } = 4;

    /// <summary>Tables in level 0 at which writes wait; above <see cref="LevelZeroCompactionTables"/>. Default 12.</summary>
    public int LevelZeroStallTables { get; init; } = 12;

    /// <summary>Number of levels, 2 to 10. Default 7.</summary>
    public int LevelCount { get; init; } = 7;

    /// <summary>Size ratio between a level and the level above it, 2 to 100. Default 10.</summary>
    public int LevelRatio { get; init; } = 10;

    /// <summary>Bytes that level 1 may hold, at least 1 KiB. Default 16 MiB.</summary>
    public long LevelOneBytes { get; init; } = 16 << 20;

    /// <summary>A compaction starts a new table when the current one reaches this many bytes, at least 256. Default 4 MiB.</summary>
    public long TableBytes { get; init; } = 4 << 20;

    /// <summary>Bytes of a table's blocks, 64 to 1 MiB. Default 4 KiB.</summary>
    public int BlockBytes { get; init; } = 4 << 10;

    /// <summary>Bits of bloom filter for each key, 0 (none) to 64. Default 10.</summary>
    public int BloomBitsPerKey { get; init; } = 10;

    /// <summary>Whether blocks are compressed.</summary>
    public bool Compress { get; init; }

    /// <summary>Bytes of blocks kept in memory; 0 for none. Default 32 MiB.</summary>
    public long BlockCacheBytes { get; init; } = 32 << 20;

    /// <summary>
    /// Whether a read yields its thread before waiting for the disk, for callers that a slow disk must not block. Costs microseconds.
    /// Default false.
    /// </summary>
    public bool YieldBeforeReads { get; init; }

    /// <summary>Maximum number of open table files, exceeded only if more are in use; at least 1. Default 1000.</summary>
    public int TablesOpenMax { get; init; } = 1000;

    /// <summary>Maximum memory for the indexes and filters of open tables, exceeded only if more are in use. Default 256 MiB.</summary>
    internal long OpenTableBytesMax { get; init; } = 256 << 20;

    /// <summary>Longest key in bytes, 1 to 64 KiB. Default 64 KiB.</summary>
    public int KeyBytesMax { get; init; } = WriteBatch.KeyBytesMax;

    /// <summary>Longest value in bytes, 1 to 64 MiB. Default 4 MiB.</summary>
    public int ValueBytesMax { get; init; } = 4 << 20;

    /// <summary>Largest batch in bytes, at least 1 KiB and at most <see cref="WriteBatch.BytesMax"/>. Default 64 MiB.</summary>
    public long BatchBytesMax { get; init; } = 64 << 20;

    /// <summary>A manifest that has grown by this many bytes is rewritten, at least 1 KiB. Default 1 MiB.</summary>
    public long ManifestBytesMax { get; init; } = 1 << 20;

    /// <summary>Delay before a failed flush or compaction is retried. Default 1 s.</summary>
    public TimeSpan RetryDelay { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long a write waits for room before it fails. Default 30 s.</summary>
    public TimeSpan StallLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a stop waits for disk calls that are in progress. Default 4 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>Time from a change to the next estimate of the garbage in the tables.</summary>
    internal TimeSpan SurveyInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Whether <see cref="StallLimit"/> applies only while flushes or compactions keep failing, and not while they are merely slow. For an
    /// owner that cannot refuse a write.
    /// </summary>
    internal bool WaitsForSlowWork { get; init; }

    internal TableOptions Tables => new() { BlockBytes = BlockBytes, BloomBitsPerKey = BloomBitsPerKey, Compress = Compress };

    public void Validate()
    {
        ArgumentException.ThrowIfNullOrEmpty(Folder);
        DiskPath.Check(Folder);
        CheckRange(MemtableBytes, 1 << 10, 1 << 30, nameof(MemtableBytes));
        CheckRange(ImmutableMemtablesMax, 1, 64, nameof(ImmutableMemtablesMax));
        CheckRange(LevelZeroCompactionTables, 1, 1000, nameof(LevelZeroCompactionTables));
        CheckRange(LevelZeroStallTables, LevelZeroCompactionTables + 1, 10_000, nameof(LevelZeroStallTables));
        CheckRange(LevelCount, 2, 10, nameof(LevelCount));
        CheckRange(LevelRatio, 2, 100, nameof(LevelRatio));
        CheckRange(LevelOneBytes, 1 << 10, 1L << 40, nameof(LevelOneBytes));
        CheckRange(TableBytes, 256, 1L << 32, nameof(TableBytes));
        CheckRange(BlockCacheBytes, 0, 1L << 40, nameof(BlockCacheBytes));
        CheckRange(TablesOpenMax, 1, 1 << 20, nameof(TablesOpenMax));
        CheckRange(KeyBytesMax, 1, WriteBatch.KeyBytesMax, nameof(KeyBytesMax));
        CheckRange(ValueBytesMax, 1, 64 << 20, nameof(ValueBytesMax));
        CheckRange(BatchBytesMax, 1 << 10, WriteBatch.BytesMax, nameof(BatchBytesMax));
        CheckRange(ManifestBytesMax, 1 << 10, 1 << 30, nameof(ManifestBytesMax));
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(RetryDelay, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(StallLimit, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(StopLimit, TimeSpan.Zero);
        Tables.Validate();
    }

    /// <summary>Bytes that a level may hold before it is compacted.</summary>
    internal double BytesMaxOf(int level)
    {
        double bytes = LevelOneBytes;
        for (int i = 1; i < level; i++)
        {
            bytes *= LevelRatio;
        }

        return bytes;
    }

    private static void CheckRange(long value, long least, long most, string name)
    {
        if (value < least || value > most)
        {
            throw new ArgumentOutOfRangeException(name, value, $"{name} is {value}; it must be {least} to {most}");
        }
    }
}
