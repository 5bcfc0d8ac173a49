using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>The files of a folder, classified by role. Reading them changes nothing on disk.</summary>
internal sealed record AuditFolderContent
{
    /// <summary>The files of the chain, oldest first, none empty, each in one form.</summary>
    public required IReadOnlyList<AuditFile> Files { get; init; }

    public required AuditAnchor Anchor { get; init; }

    /// <summary>Where the chain ended when the log last stopped or was idle; its beginning if there is no seal.</summary>
    public required AuditAnchor Seal { get; init; }

    /// <summary>Names of files before the anchor, left by an interrupted removal.</summary>
    public required IReadOnlyList<string> BeforeAnchor { get; init; }

    /// <summary>Names of files that carry no information: temporary files, empty files, and compressed duplicates.</summary>
    public required IReadOnlyList<string> Useless { get; init; }

    /// <exception cref="AuditCorruptException">The anchor or the seal is damaged.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<AuditFolderContent> ReadAsync(IDisk disk, string directory, CancellationToken cancellationToken)
    {
        AuditAnchor anchor = AuditAnchor.Genesis;
        AuditAnchor seal = AuditAnchor.Genesis;
        var files = new SortedList<ulong, AuditFile>();
        var useless = new List<string>();
        foreach (string name in await disk.ListAsync(directory, cancellationToken))
        {
            if (AuditFileName.IsTemporary(name))
            {
                useless.Add(name);
            }
            else if (name == AuditFormat.AnchorName)
            {
                anchor = await ReadAnchorAsync(disk, DiskPath.Join(directory, name), "the anchor of the kept chain", cancellationToken);
            }
            else if (name == AuditSeal.Name)
            {
                seal = await ReadAnchorAsync(disk, DiskPath.Join(directory, name), "the seal, which may be deleted,", cancellationToken);
            }
            else if (AuditFileName.TryParse(name, out ulong first, out bool compressed))
            {
                long bytes = await LengthOfAsync(disk, DiskPath.Join(directory, name), cancellationToken);

                // In ordinal order the plain form comes first. If both forms exist, the plain one is authoritative: a crash occurred before
                // its deletion was durable.
                if (bytes == 0 || !files.TryAdd(first, new AuditFile(first, compressed, bytes)))
                {
                    useless.Add(name);
                }
            }
        }

        return new AuditFolderContent
        {
            Anchor = anchor,
            Seal = seal,
            Files = [.. files.Values.Where(file => file.First >= anchor.Sequence)],
            BeforeAnchor =
                [.. files.Values.Where(file => file.First < anchor.Sequence)
                    .Select(file => AuditFileName.Of(file.First, file.Compressed))],
            Useless = useless,
        };
    }

    private static async Task<long> LengthOfAsync(IDisk disk, string path, CancellationToken cancellationToken)
    {
        await using IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        return file.Length;
    }

    private static async Task<AuditAnchor> ReadAnchorAsync(IDisk disk, string path, string what, CancellationToken cancellationToken)
    {
        await using IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        byte[] bytes = new byte[(int)Math.Min(file.Length, AuditFormat.LineBytesMax)];
        int count = await file.ReadAsync(0, bytes, cancellationToken);
        return AuditAnchor.TryParse(bytes.AsSpan(0, count), out AuditAnchor anchor) is { } reason
            ? throw new AuditCorruptException(new AuditDefect(path, 1, 1, 0, $"{what} is damaged: {reason}"))
            : anchor;
    }
}
