using System.Text;

namespace SimGraph.Runtime.Disk;

/// <summary>
/// The paths of <see cref="IDisk"/>: relative, '/'-separated, no empty, '.' or '..' parts, and at most 255 bytes of UTF-8 in a
/// part. The root folder is the empty string.
/// </summary>
public static class DiskPath
{
    // The limit of ext4, XFS and APFS. NTFS accepts every such name.
    private const int NameBytesMax = 255;

    /// <summary>Joins a folder and a name.</summary>
    public static string Join(string directory, string name)
    {
        ArgumentNullException.ThrowIfNull(directory);
        ArgumentException.ThrowIfNullOrEmpty(name);
        return directory.Length == 0 ? name : $"{directory}/{name}";
    }

    /// <summary>The folder of a path; empty for the root.</summary>
    public static string DirectoryOf(string path)
    {
        ArgumentNullException.ThrowIfNull(path);
        int slash = path.LastIndexOf('/');
        return slash < 0 ? string.Empty : path[..slash];
    }

    /// <summary>The last part of a path.</summary>
    public static string NameOf(string path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return path[(path.LastIndexOf('/') + 1)..];
    }

    /// <summary>Throws if the path is not a valid disk path.</summary>
    /// <exception cref="ArgumentException">The path is rooted, or has an empty, '.', '..' or too long part.</exception>
    public static void Check(string path, bool allowRoot = false)
    {
        ArgumentNullException.ThrowIfNull(path);
        if (path.Length == 0 && allowRoot)
        {
            return;
        }

        foreach (Range part in path.AsSpan().Split('/'))
        {
            ReadOnlySpan<char> name = path.AsSpan(part);
            if (name.Length == 0 || name is "." or ".." || name.ContainsAny('\\', '\0'))
            {
                throw new ArgumentException($"'{path}' is not a relative path with '/' between its parts", nameof(path));
            }

            if (Encoding.UTF8.GetByteCount(name) > NameBytesMax)
            {
                throw new ArgumentException($"'{path}' has a name of more than {NameBytesMax} bytes", nameof(path));
            }
        }
    }
}
