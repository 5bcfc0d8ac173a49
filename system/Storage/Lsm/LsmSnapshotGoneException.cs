namespace SimGraph.Storage.Lsm;

/// <summary>The content that a snapshot pinned has been replaced entirely; the reader must start again with a new snapshot.</summary>
public sealed class LsmSnapshotGoneException(ulong sequence, ulong replacedAt) : LsmException(
    $"the snapshot at {sequence} is gone: everything was replaced at {replacedAt}; take a new one");
