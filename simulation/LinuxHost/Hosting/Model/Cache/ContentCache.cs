using System.Security.Cryptography;
using System.Text;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Model.Cache;

/// <summary>A folder of files that are expensive to make, each named by a hash of its inputs. Several processes may share it.</summary>
/// <param name="folder">Created when the first file is added.</param>
/// <param name="bytesMax">Beyond this size, the least recently used files are removed.</param>
internal sealed class ContentCache(string folder, long bytesMax)
{
    /// <summary>Each file ends with a checksum. The runtime ignores the bytes after an assembly, so it can be loaded in place.</summary>
    public const int ChecksumBytes = sizeof(uint);

    /// <summary>The key of what is made from a file's content with the given settings.</summary>
    public static string KeyOf(ReadOnlySpan<byte> content, params IEnumerable<string> settings)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes($"{string.Join('\n', settings)}\0"));
        hash.AppendData(content);
        return Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16);
    }

    /// <summary>Copies the content with this key to <paramref name="path"/>. Returns false if it is missing or damaged.</summary>
    public bool TryCopy(string key, string path)
    {
        using FileStream? file = Open(key);
        return file is not null && CacheFiles.Try(() =>
        {
            using FileStream copy = File.Create(path);
            file.CopyTo(copy);
            copy.SetLength(file.Length - ChecksumBytes);
        });
    }

    /// <summary>Opens the file with this key, which no process removes meanwhile. Returns null if it is missing or damaged.</summary>
    public FileStream? Open(string key)
    {
        string path = Path.Join(folder, key);
        FileStream? file = null;
        if (!File.Exists(path) || !CacheFiles.Try(() => Verify(key, file = File.OpenRead(path))))
        {
            file?.Dispose();
            return null;
        }

        CacheFiles.Try(() => File.SetLastWriteTimeUtc(path, DateTime.UtcNow));
        return file;
    }

    /// <summary>A cache that is read-only or full keeps nothing.</summary>
    public void Add(string key, byte[] content) => CacheFiles.Try(() =>
    {
        uint checksum = ChecksumOf(key, new MemoryStream(content), content.Length);
        WholeFile.Write(Path.Join(folder, key), [.. content, .. BitConverter.GetBytes(checksum)]);
        RemoveOld(folder, bytesMax);
    });

    /// <summary>Removes the least recently used files of a folder, except those that are open.</summary>
    public static void RemoveOld(string folder, long bytesMax)
    {
        // Even the smallest file occupies a block.
        const int BlockBytes = 4096;
        long bytes = 0;
        foreach (FileInfo file in new DirectoryInfo(folder).GetFiles().OrderByDescending(static file => file.LastWriteTimeUtc))
        {
            if (file.Exists)
            {
                bytes += Math.Max(file.Length, BlockBytes);
            }

            if (bytes > bytesMax)
            {
                CacheFiles.Try(() =>
                {
                    using FileStream unused = CacheFiles.LockUnused(file.FullName);
                    file.Delete();
                });
            }
        }
    }

    private static uint ChecksumOf(string key, Stream content, long length) =>
        CacheFiles.ChecksumOf(content, length) ^ (uint)StableHash.Of(key);

    private static void Verify(string key, FileStream file)
    {
        uint actual = ChecksumOf(key, file, file.Length - ChecksumBytes);
        Span<byte> stored = stackalloc byte[ChecksumBytes];
        file.ReadExactly(stored);
        file.Position = 0;
        if (actual != BitConverter.ToUInt32(stored))
        {
            throw new IOException($"{file.Name} is damaged");
        }
    }
}
