// Each line describes a file, a folder or a link: "MODIFIED CHECKSUM DESCRIPTION". The last line is a hash of the others.

using System.Globalization;

namespace SimGraph.Hosting.Model.Cache;

/// <summary>The file in a cached folder that lists its content.</summary>
internal static class FolderManifest
{
    public static string PathIn(string folder) => Path.Join(folder, ".manifest");

    /// <summary>Flushes the folder's files, and adds the manifest.</summary>
    public static void Write(string folder)
    {
        string[] lines =
            [.. Below(folder).Select(entry => $"{ModifiedOf(entry)} {ChecksumOf(entry, flushes: true)} {Describe(folder, entry)}")];
        File.WriteAllLines(PathIn(folder), [.. lines, ContentCache.KeyOf([], lines)]);
        using FileStream manifest = File.OpenRead(PathIn(folder));
        RandomAccess.FlushToDisk(manifest.SafeFileHandle);
    }

    /// <summary>Reads only the files whose modification time has changed. Ignores what was added directly in the folder.</summary>
    public static bool Matches(string folder)
    {
        if (File.ReadAllLines(PathIn(folder)) is not [.. var lines, var hash] || hash != ContentCache.KeyOf([], lines))
        {
            return false;
        }

        Dictionary<string, string[]> expected = lines.Select(static line => line.Split(' ', 3)).ToDictionary(static fields => fields[2]);
        FileSystemInfo[] found =
            [.. new DirectoryInfo(folder).GetFileSystemInfos().Where(top => expected.ContainsKey(Describe(folder, top))).SelectMany(Tree)];
        return found.Length == lines.Length && Array.TrueForAll(found, IsUnchanged);

        bool IsUnchanged(FileSystemInfo entry) => expected.TryGetValue(Describe(folder, entry), out string[]? fields)
            && (fields[0] == ModifiedOf(entry) || fields[1] == ChecksumOf(entry, flushes: false));
    }

    /// <summary>Lists everything below a folder, without following links.</summary>
    public static IEnumerable<FileSystemInfo> Below(string folder) => new DirectoryInfo(folder).GetFileSystemInfos().SelectMany(Tree);

    private static IEnumerable<FileSystemInfo> Tree(FileSystemInfo entry) =>
        entry is DirectoryInfo && !IsLink(entry) ? Below(entry.FullName).Prepend(entry) : [entry];

    private static bool IsLink(FileSystemInfo entry) => entry.Attributes.HasFlag(FileAttributes.ReparsePoint);

    private static string ModifiedOf(FileSystemInfo entry) => entry.LastWriteTimeUtc.Ticks.ToString(CultureInfo.InvariantCulture);

    // The other permissions change when a cache is copied or made read-only.
    private static string Describe(string folder, FileSystemInfo entry)
    {
        string kind = IsLink(entry) ? $"-> {entry.LinkTarget}"
            : $"{(entry as FileInfo)?.Length} {(int)(entry.UnixFileMode & (UnixFileMode.UserRead | UnixFileMode.UserExecute))}";
        return $"{Path.GetRelativePath(folder, entry.FullName)} {kind}".ReplaceLineEndings(@"\n");
    }

    private static string ChecksumOf(FileSystemInfo entry, bool flushes)
    {
        if (entry is not FileInfo || IsLink(entry))
        {
            return "-";
        }

        using FileStream file = File.OpenRead(entry.FullName);
        if (flushes && file.Length > 0)
        {
            RandomAccess.FlushToDisk(file.SafeFileHandle);
        }

        return CacheFiles.ChecksumOf(file, file.Length).ToString(CultureInfo.InvariantCulture);
    }
}
