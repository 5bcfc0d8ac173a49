namespace SimGraph.Simulation.Disk;

/// <summary>
/// Links the two halves of a rename between folders. The removal of the old name must not become durable before the new name does, because
/// the file system journals both as one transaction.
/// </summary>
internal sealed class RenameAcrossFolders(DiskDirectory target, long sequence)
{
    internal DiskDirectory Target { get; } = target;

    /// <summary>The sequence number of the change that adds the name to the target.</summary>
    internal long Sequence { get; } = sequence;

    /// <summary>The folder of the old name, if the new name must not become durable alone either; otherwise null.</summary>
    internal DiskDirectory? Source { get; init; }

    /// <summary>The sequence number of the change that removes the old name.</summary>
    internal long RemovalSequence => Sequence + 1;

    /// <summary>True if the new name never became durable because a flush of its folder failed.</summary>
    internal bool Dropped { get; set; }
}
