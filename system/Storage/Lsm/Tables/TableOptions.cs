namespace SimGraph.Storage.Lsm.Tables;

/// <summary>Options for writing a table. Reading needs none of them, because tables are self-describing.</summary>
internal sealed record TableOptions
{
    /// <summary>
    /// Bytes of a block before compression, 64 to 1 MiB. An entry that would exceed this starts a new block; a larger entry gets its own
    /// block.
    /// </summary>
    public int BlockBytes { get; init; } = 4096;

    /// <summary>Number of entries between restart points, at which a key is written in full; 1 to 1024.</summary>
    public int RestartInterval { get; init; } = 16;

    /// <summary>Bits of bloom filter for each key, 0 (no filter) to 64. Ten bits give about 1% false positives.</summary>
    public int BloomBitsPerKey { get; init; } = 10;

    /// <summary>Whether blocks are compressed (LZ4) where that saves at least an eighth.</summary>
    public bool Compress { get; init; }

    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(BlockBytes, 64);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(BlockBytes, 1 << 20);
        ArgumentOutOfRangeException.ThrowIfLessThan(RestartInterval, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(RestartInterval, 1024);
        ArgumentOutOfRangeException.ThrowIfNegative(BloomBitsPerKey);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(BloomBitsPerKey, 64);
    }
}
