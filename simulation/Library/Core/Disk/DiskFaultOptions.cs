namespace SimGraph.Simulation.Disk;

/// <summary>How a simulated disk behaves. Probabilities are in parts per million of the affected operations.</summary>
public sealed record DiskFaultOptions
{
    /// <summary>A healthy, fast disk: nothing fails and nothing is slow. Unflushed data can still be lost at power loss.</summary>
    public static DiskFaultOptions None { get; } = new();

    /// <summary>Space for files, in bytes. Default 16 GiB.</summary>
    public long CapacityBytes { get; init; } = 16L << 30;

    /// <summary>How power loss treats unflushed data.</summary>
    public PowerLossPolicy PowerLoss { get; init; } = PowerLossPolicy.Chosen;

    /// <summary>Probability that a read fails.</summary>
    public int ReadErrorPartsPerMillion { get; init; }

    /// <summary>Probability that a write or a length change fails.</summary>
    public int WriteErrorPartsPerMillion { get; init; }

    /// <summary>Probability that a file flush fails.</summary>
    public int FailedFlushPartsPerMillion { get; init; }

    /// <summary>Probability that a folder flush fails.</summary>
    public int FailedDirectoryFlushPartsPerMillion { get; init; }

    /// <summary>Probability that an open, rename, delete or list fails.</summary>
    public int MetadataErrorPartsPerMillion { get; init; }

    /// <summary>Probability that the disk becomes full at a write, for <see cref="FullTime"/>.</summary>
    public int FullPartsPerMillion { get; init; }

    /// <summary>How long the disk stays full. Default 5 s.</summary>
    public TimeSpan FullTime { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Probability that a read finds a flipped bit.</summary>
    public int BitRotPartsPerMillion { get; init; }

    /// <summary>Probability that a write lands in the wrong place.</summary>
    public int MisdirectedWritePartsPerMillion { get; init; }

    /// <summary>
    /// Probability that a file or folder flush reports success but does nothing. No program survives this fault; it exists to test the
    /// checks that detect data loss.
    /// </summary>
    public int IgnoredFlushPartsPerMillion { get; init; }

    /// <summary>Probability that an operation stalls.</summary>
    public int StallPartsPerMillion { get; init; }

    /// <summary>The longest stall. Default 2 s.</summary>
    public TimeSpan StallTimeMax { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Read latency. Default around 50 µs.</summary>
    public DiskLatency Read { get; init; } = DiskLatency.Around(TimeSpan.FromMicroseconds(50));

    /// <summary>Write latency. Default around 10 µs, because a write only goes to the page cache.</summary>
    public DiskLatency Write { get; init; } = DiskLatency.Around(TimeSpan.FromMicroseconds(10));

    /// <summary>Flush latency. Default around 500 µs.</summary>
    public DiskLatency Flush { get; init; } = DiskLatency.Around(TimeSpan.FromMicroseconds(500));

    /// <summary>Latency of an open, rename, delete or list. Default around 30 µs.</summary>
    public DiskLatency Metadata { get; init; } = DiskLatency.Around(TimeSpan.FromMicroseconds(30));

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(CapacityBytes, SparseBytes.PageBytes);
        if (!Enum.IsDefined(PowerLoss))
        {
            throw new ArgumentOutOfRangeException(nameof(PowerLoss), PowerLoss, "unknown policy");
        }

        CheckProbability(ReadErrorPartsPerMillion, nameof(ReadErrorPartsPerMillion));
        CheckProbability(WriteErrorPartsPerMillion, nameof(WriteErrorPartsPerMillion));
        CheckProbability(FailedFlushPartsPerMillion, nameof(FailedFlushPartsPerMillion));
        CheckProbability(FailedDirectoryFlushPartsPerMillion, nameof(FailedDirectoryFlushPartsPerMillion));
        CheckProbability(MetadataErrorPartsPerMillion, nameof(MetadataErrorPartsPerMillion));
        CheckProbability(FullPartsPerMillion, nameof(FullPartsPerMillion));
        CheckProbability(BitRotPartsPerMillion, nameof(BitRotPartsPerMillion));
        CheckProbability(MisdirectedWritePartsPerMillion, nameof(MisdirectedWritePartsPerMillion));
        CheckProbability(StallPartsPerMillion, nameof(StallPartsPerMillion));
        CheckProbability(IgnoredFlushPartsPerMillion, nameof(IgnoredFlushPartsPerMillion));
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(FullTime, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(StallTimeMax, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(StallTimeMax, TimeSpan.FromMinutes(5));
        Read.Validate();
        Write.Validate();
        Flush.Validate();
        Metadata.Validate();
    }

    /// <summary>Returns options with the same capacity, latencies and power loss policy, but no faults.</summary>
    public DiskFaultOptions WithoutFaults() =>
        None with { CapacityBytes = CapacityBytes, PowerLoss = PowerLoss, Read = Read, Write = Write, Flush = Flush, Metadata = Metadata };

    internal int PartsPerMillion(DiskFaultKind kind) => kind switch
    {
        DiskFaultKind.ReadError => ReadErrorPartsPerMillion,
        DiskFaultKind.WriteError => WriteErrorPartsPerMillion,
        DiskFaultKind.FailedFlush => FailedFlushPartsPerMillion,
        DiskFaultKind.FailedDirectoryFlush => FailedDirectoryFlushPartsPerMillion,
        DiskFaultKind.MetadataError => MetadataErrorPartsPerMillion,
        DiskFaultKind.Full => FullPartsPerMillion,
        DiskFaultKind.BitRot => BitRotPartsPerMillion,
        DiskFaultKind.MisdirectedWrite => MisdirectedWritePartsPerMillion,
        DiskFaultKind.Stall => StallPartsPerMillion,
        DiskFaultKind.IgnoredFlush => IgnoredFlushPartsPerMillion,
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "unknown kind of fault"),
    };

    private static void CheckProbability(int partsPerMillion, string name)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(partsPerMillion, name);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(partsPerMillion, 1_000_000, name);
    }
}
