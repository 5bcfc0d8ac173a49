namespace SimGraph.Simulation.Disk;

/// <summary>A file or a folder. Only unmodified programs use its attributes, and a power loss can revert only its mode.</summary>
internal abstract class DiskNode
{
    internal DateTimeOffset? WrittenAt { get; set; }

    internal DateTimeOffset? AccessedAt { get; set; }

    /// <summary>The last change of the content or of an attribute.</summary>
    internal DateTimeOffset? ChangedAt { get; set; }

    /// <summary>The Unix permission bits.</summary>
    internal int? Mode { get; set; }

    /// <summary>Null while each change of the mode was durable at once.</summary>
    internal ModeChanges? ModeChanges { get; set; }

    /// <summary>Null unless a program of an image has created or changed the node.</summary>
    internal (int User, int Group)? Owner { get; set; }

    /// <summary>Not null for a symbolic link.</summary>
    internal string? LinkTarget { get; set; }
}
