using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Lists and reads the real files and folders with which a volume starts.</summary>
internal static class VolumeContent
{
    public const long BytesMax = 256 << 20;
    public const int EntriesMax = 10_000;

    private const long CachedBytesMax = 2 * BytesMax;

    // The runs of a process share the pages of these files, copy-on-write. The key includes the time of a file's last change.
    private static readonly Dictionary<RealFiles.Status, SparseBytes> Cache = [];
    private static long s_cachedBytes;

    /// <summary>Lists the source and all below it, each folder before its entries. Links inside the source are not followed.</summary>
    /// <returns>The entries, with their paths from the source, which are empty or start with a slash, and their real paths.</returns>
    public static IEnumerable<(string Path, string Real, RealFiles.Status Status)> Of(string source) => Walk(string.Empty, source);

    /// <summary>Whether the source is small enough to be kept in memory.</summary>
    /// <exception cref="IOException">The source cannot be read.</exception>
    public static bool Fits(string source)
    {
        long bytes = 0;
        int count = 0;
        return Of(source).All(one => ++count <= EntriesMax && (bytes += LengthOf(one.Status)) <= BytesMax);
    }

    /// <summary>Returns the content of a file, which the caller must not change.</summary>
    public static SparseBytes Read(string real, RealFiles.Status status)
    {
        lock (Cache)
        {
            if (Cache.TryGetValue(status, out SparseBytes? known))
            {
                return known;
            }

            var content = new SparseBytes();
            content.Write(0, LengthOf(status) > 0 ? File.ReadAllBytes(real) : []);
            long bytes = content.Length + SparseBytes.PageBytes;
            if ((s_cachedBytes += bytes) > CachedBytesMax)
            {
                Cache.Clear();
                s_cachedBytes = bytes;
            }

            return Cache[status] = content;
        }
    }

    // Sockets, pipes and devices become empty files.
    private static long LengthOf(RealFiles.Status status) => status.Type == NodeStatus.Regular ? status.Length : 0;

    private static IEnumerable<(string Path, string Real, RealFiles.Status Status)> Walk(string path, string real)
    {
        RealFiles.Status status = RealFiles.StatusOf(real, followsLink: path.Length == 0)
            ?? throw new FileNotFoundException($"Could not find '{real}'.", real);
        return (status.Type == NodeStatus.Folder ? Directory.GetFileSystemEntries(real) : [])
            .Order(StringComparer.Ordinal)
            .SelectMany(inner => Walk($"{path}/{Path.GetFileName(inner)}", inner))
            .Prepend((path, real, status));
    }
}
