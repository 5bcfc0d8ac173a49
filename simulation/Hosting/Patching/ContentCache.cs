using System.Security.Cryptography;
using System.Text;

namespace SimGraph.Hosting.Patching;

/// <summary>A folder of files that are expensive to make, each named by a hash of its inputs. Several processes may share it.</summary>
/// <param name="folder">Created when the first file is added.</param>
/// <param name="bytesMax">Beyond this size, the least recently used files are removed.</param>
internal sealed class ContentCache(string folder, long bytesMax = 1L << 30)
{
    /// <summary>The key of what is made from a file's content with the given settings.</summary>
    public static string KeyOf(ReadOnlySpan<byte> content, params IEnumerable<string> settings)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes($"{string.Join('\n', settings)}\0"));
        hash.AppendData(content);
        return Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16);
    }

    /// <summary>Copies the file with this key to <paramref name="path"/>. Returns false if there is none.</summary>
    public bool TryCopy(string key, string path)
    {
        try
        {
            File.Copy(Path.Join(folder, key), path, overwrite: true);
            File.SetLastWriteTimeUtc(Path.Join(folder, key), DateTime.UtcNow);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Opens the file with this key. Returns null if there is none.</summary>
    public FileStream? Open(string key)
    {
        string path = Path.Join(folder, key);
        FileStream? file = null;
        if (File.Exists(path))
        {
            RuntimeCache.Try(() => File.SetLastWriteTimeUtc(path, DateTime.UtcNow));
            RuntimeCache.Try(() => file = File.OpenRead(path));
        }

        return file;
    }

    /// <summary>Keeps a copy of a file. A cache that is read-only or full keeps nothing.</summary>
    public void Add(string key, string path) => Add(key, temporary => File.Copy(path, temporary));

    public void Add(string key, byte[] content) => Add(key, temporary => File.WriteAllBytes(temporary, content));

    private void Add(string key, Action<string> create)
    {
        string temporary = RuntimeCache.Temporary(Path.Join(folder, key));
        RuntimeCache.Try(() =>
        {
            Directory.CreateDirectory(folder);
            create(temporary);
            File.Move(temporary, Path.Join(folder, key), overwrite: true);
            RemoveOld();
        });
        RuntimeCache.Try(() => File.Delete(temporary));
    }

    private void RemoveOld()
    {
        long bytes = 0;
        foreach (FileInfo file in new DirectoryInfo(folder).GetFiles().OrderByDescending(static file => file.LastWriteTimeUtc))
        {
            bytes += file.Length;
            if (bytes > bytesMax)
            {
                file.Delete();
            }
        }
    }
}
