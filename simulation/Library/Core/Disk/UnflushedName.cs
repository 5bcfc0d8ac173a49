namespace SimGraph.Simulation.Disk;

/// <summary>A change to a folder's names that no flush has covered yet. The removal and the addition are atomic.</summary>
/// <param name="Sequence">Increases across the entire disk.</param>
/// <param name="Removed">The removed name, if any.</param>
/// <param name="Added">The added name, if any. It replaces an existing entry.</param>
/// <param name="Node">The node that <paramref name="Added"/> refers to.</param>
/// <param name="Rename">Set on both halves of a rename between folders.</param>
internal readonly record struct UnflushedName(long Sequence, string? Removed, string? Added, DiskNode? Node, RenameAcrossFolders? Rename)
{
    /// <summary>Whether the name is that of a folder. No fault loses such a change alone, because that could break the tree.</summary>
    internal bool IsOfFolder { get; init; }

    /// <summary>Earlier changes of other folders, without which this one cannot be durable.</summary>
    internal NameMark[]? Needs { get; init; }

    /// <summary>The new mode of <see cref="Node"/>, if the change is of that instead of a name.</summary>
    internal int? Mode { get; init; }
}
