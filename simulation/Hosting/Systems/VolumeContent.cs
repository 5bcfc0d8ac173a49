namespace SimGraph.Hosting.Systems;

/// <summary>Lists the real files and folders with which a volume starts.</summary>
internal static class VolumeContent
{
    public const long BytesMax = 64 << 20;
    public const int EntriesMax = 10_000;

    /// <summary>Lists the source and all below it, each folder before its entries. Links inside the source are not followed.</summary>
    /// <returns>The entries, with their paths from the source, which are empty or start with a slash.</returns>
    public static IEnumerable<(string Path, FileSystemInfo Entry)> Of(string source)
    {
        FileSystemInfo root = Directory.Exists(source) ? new DirectoryInfo(source) : new FileInfo(source);
        return Walk(string.Empty, root.ResolveLinkTarget(returnFinalTarget: true) ?? root);
    }

    /// <summary>Whether the source is small enough to be copied to each machine in each run.</summary>
    /// <exception cref="IOException">The source cannot be read.</exception>
    public static bool Fits(string source)
    {
        long bytes = 0;
        int count = 0;
        return Of(source).All(one => ++count <= EntriesMax && (bytes += LengthOf(one.Entry)) <= BytesMax);
    }

    /// <summary>Sockets, pipes and devices have no length, and become empty files.</summary>
    public static long LengthOf(FileSystemInfo entry) => entry is FileInfo { LinkTarget: null } file ? file.Length : 0;

    private static IEnumerable<(string Path, FileSystemInfo Entry)> Walk(string path, FileSystemInfo entry) =>
        (entry is DirectoryInfo { LinkTarget: null } folder ? folder.GetFileSystemInfos() : [])
            .OrderBy(static inner => inner.Name, StringComparer.Ordinal)
            .SelectMany(inner => Walk($"{path}/{inner.Name}", inner))
            .Prepend((path, entry));
}
