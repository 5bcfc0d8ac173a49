namespace SimGraph.Hosting.Driver.Images;

/// <summary>Bounds the disk space and the memory that a small compressed archive can demand.</summary>
internal static class ImageLimits
{
    /// <summary>All layers of an image together, or a whole archive, after decompression.</summary>
    public const long Bytes = 8L << 30;

    /// <summary>An index, a manifest or a configuration.</summary>
    public const int DocumentBytes = 4 << 20;

    public const int Documents = 1000;
    public const int Entries = 1_000_000;
    public const int NameCharacters = 128 << 20;
    public const int FolderDepth = 256;

    /// <summary>The symbolic links in one path, as in Linux.</summary>
    public const int Links = 40;

    public static UsageException TooLarge() => new($"is larger than {Bytes >> 30} GiB when unpacked");

    public static UsageException TooManyEntries() => new($"has more than {Entries} entries, or {NameCharacters >> 20} MiB of names");
}
