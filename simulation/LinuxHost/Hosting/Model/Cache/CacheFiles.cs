using System.Buffers;
using System.Numerics;
using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Model.Cache;

/// <summary>The operations on files that all kinds of cache entries share.</summary>
internal static class CacheFiles
{
    public const string TemporaryPrefix = ".unfinished-";

    private const int BlockBytes = 1 << 16;

    public static string FolderOfUser() => FolderOfUser(Environment.GetEnvironmentVariable);

    public static string FolderOfUser(Func<string, string?> variables)
    {
        // The XDG specification requires a relative path to be ignored.
        string? configured = variables("XDG_CACHE_HOME");
        return Path.IsPathRooted(configured) ? Path.Join(configured, "simgraph") : UserFolders.Writable(Path.Join(".cache", "simgraph"));
    }

    /// <summary>Returns a unique temporary path in the same folder as the entry.</summary>
    public static string Temporary(string entry) => Path.Join(Path.GetDirectoryName(entry), TemporaryPrefix + Path.GetRandomFileName());

    /// <summary>Fails while any process has the file open. The system releases such locks when a process ends, however it ends.</summary>
    public static FileStream LockUnused(string path) => new(path, FileMode.Open, FileAccess.Read, FileShare.None);

    /// <summary>The CRC-32C of the next bytes of a stream.</summary>
    public static uint ChecksumOf(Stream stream, long length)
    {
        uint checksum = uint.MaxValue;
        byte[] buffer = ArrayPool<byte>.Shared.Rent(BlockBytes);
        for (long left = length; left > 0; left -= BlockBytes)
        {
            Span<byte> block = buffer.AsSpan(0, (int)Math.Min(left, BlockBytes));
            stream.ReadExactly(block);
            foreach (ulong word in MemoryMarshal.Cast<byte, ulong>(block))
            {
                checksum = BitOperations.Crc32C(checksum, word);
            }

            foreach (byte rest in block[^(block.Length % sizeof(ulong))..])
            {
                checksum = BitOperations.Crc32C(checksum, rest);
            }
        }

        ArrayPool<byte>.Shared.Return(buffer);
        return checksum;
    }

    /// <summary>
    /// Creates a link to a folder. Returns false if the cache is read-only, or if a copy of it has another link, a file or a folder there.
    /// </summary>
    /// <param name="link">Its path.</param>
    /// <param name="target">A relative path, so that the cache can be moved.</param>
    public static bool EnsureLink(string link, string target)
    {
        if (!Directory.Exists(link))
        {
            Try(() =>
            {
                Directory.CreateDirectory(Path.GetDirectoryName(link)!);
                Directory.CreateSymbolicLink(link, target);
            });
        }

        return new DirectoryInfo(link).LinkTarget == target;
    }

    /// <summary>Returns false after an I/O error: another process may make the same change, and a cache may be read-only.</summary>
    public static bool Try(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
