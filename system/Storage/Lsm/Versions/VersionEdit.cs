namespace SimGraph.Storage.Lsm.Versions;

/// <summary>The change from one version to the next; one record of the manifest.</summary>
internal sealed record VersionEdit
{
    /// <summary>All file numbers from this one upward are unused.</summary>
    public ulong NextNumber { get; init; }

    /// <summary>The tables hold all batches up to this sequence.</summary>
    public ulong DurableSequence { get; init; }

    /// <summary>Tables that are no longer part of the tree: level and number.</summary>
    public IReadOnlyList<(int Level, ulong Number)> Removed { get; init; } = [];

    /// <summary>Tables that are added to the tree.</summary>
    public IReadOnlyList<(int Level, LsmTable Table)> Added { get; init; } = [];

    /// <summary>The key after which a level's next compaction starts.</summary>
    public IReadOnlyList<(int Level, ReadOnlyMemory<byte> Key)> Pointers { get; init; } = [];
}
