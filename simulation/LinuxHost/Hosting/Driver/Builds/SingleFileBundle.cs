// The format is that of `dotnet publish -p:PublishSingleFile=true`, version 6: the executable contains a marker, preceded by the offset of
// a manifest that lists the embedded files.

using System.Buffers.Binary;
using System.IO.Compression;
using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Extracts a program that was published as a single file.</summary>
internal static class SingleFileBundle
{
    private const uint FormatVersion = 6;

    /// <summary>The locations of deps.json and runtimeconfig.json, which are listed as files too, and flags.</summary>
    private const int SkippedHeaderBytes = 5 * sizeof(long);

    private static readonly byte[] Marker = Convert.FromHexString("8b1202b96a612038727b930214d7a03213f5b9e6efae3318ee3b2dce24b36aae");

    /// <summary>The offset of the manifest: 0 in an ordinary apphost, and null in any other file.</summary>
    public static long? FindManifest(ReadOnlySpan<byte> executable) =>
        executable.IndexOf(Marker) is >= sizeof(long) and var marker
            ? BinaryPrimitives.ReadInt64LittleEndian(executable[(marker - sizeof(long))..]) : null;

    /// <summary>Returns a folder in the cache with the embedded files, and with links to the files beside the executable.</summary>
    /// <exception cref="UsageException">The file is damaged, or has another version of the format.</exception>
    public static string Extract(string path, byte[] executable, string cache)
    {
        string[] neighbors = [.. Directory.GetFileSystemEntries(Path.GetDirectoryName(path)!).Order(StringComparer.Ordinal)];
        string folder = Path.Join(cache, "bundles", $"{Environment.Version}-{ContentCache.KeyOf(executable, neighbors)[..16]}");
        try
        {
            CachedFolder.Ensure(folder, CacheLimits.Bundles, empty => Fill(empty, executable, neighbors));
        }
        catch (Exception e) when (e is IOException or InvalidDataException or ArgumentException or OverflowException
            or UnauthorizedAccessException)
        {
            throw new UsageException($"the single-file program {path} cannot be extracted ({e.Message}); pass its project instead", e);
        }

        return folder;
    }

    private static void Fill(string folder, byte[] executable, string[] neighbors)
    {
        using var manifest = new BinaryReader(new MemoryStream(executable));
        manifest.BaseStream.Position = FindManifest(executable)!.Value;
        if (manifest.ReadUInt32() != FormatVersion)
        {
            throw new InvalidDataException("it is older than .NET 6, or newer than this simulator");
        }

        manifest.ReadUInt32();
        int files = manifest.ReadInt32();
        manifest.ReadString();
        manifest.ReadBytes(SkippedHeaderBytes);
        for (int i = 0; i < files; i++)
        {
            (long offset, long length, long compressedLength) = (manifest.ReadInt64(), manifest.ReadInt64(), manifest.ReadInt64());
            manifest.ReadByte();
            string file = Path.GetFullPath(manifest.ReadString(), folder);
            if (!file.StartsWith($"{folder}/", StringComparison.Ordinal))
            {
                throw new InvalidDataException("it names a file outside its folder");
            }

            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            long storedLength = compressedLength > 0 ? compressedLength : length;
            var stored = new MemoryStream(executable, checked((int)offset), checked((int)storedLength));
            using Stream content = compressedLength > 0 ? new DeflateStream(stored, CompressionMode.Decompress) : stored;
            using FileStream copy = File.Create(file);
            content.CopyTo(copy);
        }

        // Other programs in the same folder must not be taken for this one.
        foreach (string neighbor in neighbors.Where(static name => !name.EndsWith(ProgramFiles.Configuration, StringComparison.Ordinal)))
        {
            string link = Path.Join(folder, Path.GetFileName(neighbor));
            if (!Path.Exists(link))
            {
                File.CreateSymbolicLink(link, neighbor);
            }
        }
    }
}
