using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Patching;

/// <summary>The cache folder, which keeps the most recently used private runtimes (about 100 MB each).</summary>
internal static partial class RuntimeCache
{
    private const int Kept = 6;
    private const string TemporaryPrefix = ".private-runtime-";

    /// <summary>Longer than it takes to create a runtime, or to remove one.</summary>
    private static readonly TimeSpan TemporaryAgeMax = TimeSpan.FromDays(1);

    public static string OfUser()
    {
        // The XDG specification requires a relative path to be ignored.
        string? configured = Environment.GetEnvironmentVariable("XDG_CACHE_HOME");
        string root = Path.IsPathRooted(configured) ? configured
            : Path.Join(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");
        return Path.Join(root, "simgraph");
    }

    /// <summary>Returns a unique temporary path in the same folder as the runtime.</summary>
    public static string Temporary(string runtime) =>
        Path.Join(Path.GetDirectoryName(runtime), TemporaryPrefix + Path.GetRandomFileName());

    /// <summary>The modification time of the folder records its last use.</summary>
    public static void MarkAsUsed(string runtime) => Try(() => Directory.SetLastWriteTimeUtc(runtime, DateTime.UtcNow));

    /// <summary>Removes the least recently used runtimes, and temporary folders left by a crash.</summary>
    public static void RemoveOld(string cache, int kept = Kept)
    {
        DirectoryInfo[] folders = new DirectoryInfo(cache).GetDirectories();
        IEnumerable<DirectoryInfo> runtimes = folders.Where(folder => RuntimeName.IsMatch(folder.Name));
        foreach (DirectoryInfo old in runtimes.OrderByDescending(folder => folder.LastWriteTimeUtc).Skip(kept))
        {
            Try(() =>
            {
                // Renames first, because a folder with a runtime's name must be complete.
                old.MoveTo(Temporary(old.FullName));
                old.Delete(recursive: true);
            });
        }

        DateTime abandoned = DateTime.UtcNow - TemporaryAgeMax;
        IEnumerable<DirectoryInfo> temporary = folders.Where(folder => folder.Name.StartsWith(TemporaryPrefix, StringComparison.Ordinal));
        foreach (DirectoryInfo left in temporary.Where(folder => folder.LastWriteTimeUtc < abandoned))
        {
            Try(() => left.Delete(recursive: true));
        }
    }

    /// <summary>Ignores I/O errors: another process may make the same change, and another user's runtime is read-only.</summary>
    public static void Try(Action change)
    {
        try
        {
            change();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
        }
    }

    [GeneratedRegex("^[0-9]+[.][0-9]+[.][^/]+-[0-9a-f]{16}$")]
    private static partial Regex RuntimeName { get; }
}
