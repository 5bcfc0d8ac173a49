using System.IO.Hashing;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Model.Cache;

/// <summary>Tells whether files have the same content.</summary>
internal static class FileContent
{
    public static Guid HashOf(string path)
    {
        using FileStream file = File.OpenRead(path);
        var hash = new XxHash128();
        hash.Append(file);
        return new Guid(hash.GetCurrentHash());
    }

    /// <summary>Covers the names and the content of files, but neither their folders nor their order.</summary>
    public static string KeyOf(IEnumerable<string> files)
    {
        IEnumerable<string> lines = files.Where(static file => StampOf(file) is not [])
            .Select(static file => $"{Path.GetFileName(file)} {HashOf(file)}");
        return ContentCache.KeyOf([], lines.Order(StringComparer.Ordinal));
    }

    /// <summary>
    /// Changes with every write to a file, and so spares reading one that is large or often checked. Empty if there is no such file.
    /// </summary>
    /// <remarks>A copy can have the length and the modification time of another content, but no program can set the change time.</remarks>
    public static string StampOf(string path)
    {
        FileSystemInfo? target = File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path) : null;
        if (target is not FileInfo { Exists: true } file)
        {
            return string.Empty;
        }

        RealFiles.Status? status = OperatingSystem.IsLinux() ? RealFiles.StatusOf(path, followsLink: true) : null;
        return FormattableString.Invariant(
            $"{file.Length} {file.LastWriteTimeUtc.Ticks} {status?.Inode} {status?.ChangedSeconds} {status?.ChangedNanoseconds}");
    }
}
