namespace SimGraph.Posix.Files;

/// <summary>A file, folder or symbolic link of a container image. Hard links are entries with the same number.</summary>
/// <param name="Number">Positive and unique within the image.</param>
/// <param name="Mode">The type and the permissions.</param>
/// <param name="User">The number of the owner.</param>
/// <param name="Group">The number of the group.</param>
/// <param name="WrittenAt">The time of the last change, in whole seconds.</param>
/// <param name="Length">The bytes of a file.</param>
/// <param name="Link">The target of a symbolic link.</param>
internal sealed record ImageEntry(int Number, int Mode, int User, int Group, DateTimeOffset WrittenAt, long Length, string? Link)
{
    public int Type => Mode & NodeStatus.TypeBits;

    /// <summary>The entries of a folder by their names, in ordinal order; null for other types.</summary>
    public SortedList<string, ImageEntry>? Children { get; } =
        (Mode & NodeStatus.TypeBits) == NodeStatus.Folder ? new(StringComparer.Ordinal) : null;
}
