using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>The files of a folder, or of a tar file with images, which may be compressed with gzip or zstd.</summary>
internal sealed class ImageArchive : IDisposable
{
    public const string WrongFormat = "is neither an OCI layout nor an archive of 'docker save'";

    private const int MagicBytes = 4;

    private readonly Dictionary<string, TarEntry> _entries = new(StringComparer.Ordinal);
    private readonly Stack<IDisposable> _owned = [];
    private readonly bool _isFolder;

    private ImageArchive(string location) => (Location, _isFolder) = (location, Directory.Exists(location));

    public string Location { get; }

    /// <summary>Some tools omit the marker, but it is also the only sign of a truncation between two entries.</summary>
    public bool LacksEndMarker { get; private set; }

    /// <summary>Opens an archive for one job, and turns each way in which it can be malformed into one message.</summary>
    /// <param name="path">The full path.</param>
    /// <param name="scratch">The folder for a decompressed copy.</param>
    /// <param name="job">The message of its <see cref="UsageException"/> continues a sentence about the archive.</param>
    /// <param name="cancellation">Cancels the decompression.</param>
    public static void Read(string path, string scratch, Action<ImageArchive> job, CancellationToken cancellation)
    {
        using var archive = new ImageArchive(path);
        try
        {
            if (!archive._isFolder)
            {
                archive.List(archive.OpenSeekable(scratch, cancellation));
            }

            job(archive);
        }
        catch (Exception failure) when (Describe(failure) is { } problem)
        {
            throw Error(path, problem);
        }
    }

    public static UsageException Error(string path, string problem) => new($"the image archive {SourceLine.Shorten(path)} {problem}");

    /// <summary>Returns the names in the path of an entry. As in tar, a leading slash means nothing.</summary>
    /// <exception cref="UsageException">The path leads above its root.</exception>
    public static string[] Split(string path)
    {
        var names = new Stack<string>();
        foreach (string name in path.Split('/').Where(static name => name is not ("" or ".")))
        {
            if (name != "..")
            {
                names.Push(name);
            }
            else if (!names.TryPop(out _))
            {
                throw new UsageException($"has the entry {Spelling.Quote(path)}, which leaves its folder");
            }
        }

        return [.. names.Reverse()];
    }

    public bool Contains(string name) =>
        _isFolder ? File.Exists(Path.Join(Location, Normalize(name))) : _entries.ContainsKey(Normalize(name));

    /// <summary>The archive owns the stream.</summary>
    public Stream Open(string name)
    {
        for (int links = 0; links < ImageLimits.Links && Contains(name); links++)
        {
            name = Normalize(name);
            if (_isFolder)
            {
                return OpenFile(Path.Join(Location, name));
            }

            // 'docker save' stores a repeated layer as a link.
            TarEntry entry = _entries[name];
            if (entry.EntryType is not (TarEntryType.SymbolicLink or TarEntryType.HardLink))
            {
                entry.DataStream?.Seek(0, SeekOrigin.Begin);
                return entry.DataStream ?? Stream.Null;
            }

            name = entry.EntryType == TarEntryType.HardLink ? entry.LinkName : $"{name}/../{entry.LinkName}";
        }

        throw new UsageException($"is incomplete: it lacks {Spelling.Quote(name)}; save or copy the image again");
    }

    /// <summary>Like <see cref="Open"/>, but decompresses the file.</summary>
    public Stream OpenLayer(string name) => Decompress(Open(name), static method =>
        $"has a layer that is compressed with {method}, which is not supported; "
        + "convert it with 'skopeo copy --dest-compress-format gzip SOURCE oci-archive:FILE'");

    public void Dispose()
    {
        while (_owned.TryPop(out IDisposable? owned))
        {
            owned.Dispose();
        }
    }

    private static string Normalize(string name) => string.Join('/', Split(name));

    private static string? Describe(Exception failure) => failure switch
    {
        // Unlike those of the framework, the messages of this folder continue a sentence.
        UsageException => failure.Message,
        EndOfStreamException => "is truncated; save or copy the image again",
        IOException or UnauthorizedAccessException => $"cannot be unpacked: {failure.Message}",
        FormatException or InvalidDataException or JsonException or InvalidOperationException or ArgumentException or OverflowException
            or NotSupportedException => $"is malformed: {failure.Message}",
        _ => null,
    };

    private T Own<T>(T resource)
        where T : IDisposable
    {
        _owned.Push(resource);
        return resource;
    }

    // A named pipe has no length, and opening it would block.
    private Stream OpenFile(string path) => new FileInfo(path).Length == 0 ? Stream.Null : Own(File.OpenRead(path));

    // Media types are often wrong, so the content decides.
    private Stream Decompress(Stream stream, Func<string, string> refusal)
    {
        byte[] magic = new byte[MagicBytes];
        stream.ReadAtLeast(magic, MagicBytes, throwOnEndOfStream: false);
        stream.Seek(0, SeekOrigin.Begin);
        return magic switch
        {
            [0x1F, 0x8B, ..] => Own(new GZipStream(stream, CompressionMode.Decompress, leaveOpen: true)),
            [0x28, 0xB5, 0x2F, 0xFD] => Own(new ZstandardStream(stream, CompressionMode.Decompress, leaveOpen: true)),
            [0xFD, 0x37, 0x7A, 0x58] => throw new UsageException(refusal("xz")),
            [0x42, 0x5A, 0x68, _] => throw new UsageException(refusal("bzip2")),
            _ => stream,
        };
    }

    private Stream OpenSeekable(string scratch, CancellationToken cancellation)
    {
        Stream tar = !File.Exists(Location) ? throw new UsageException("does not exist")
            : Decompress(OpenFile(Location), static method => $"is compressed with {method}; decompress it first");
        if (tar.CanSeek)
        {
            return tar;
        }

        // A file without a name disappears however this process ends.
        FileStream copy = Own(File.Create(CacheFiles.Temporary(Path.Join(Directory.CreateDirectory(scratch).FullName, "archive"))));
        File.Delete(copy.Name);
        Own(new DigestStream(tar, cancellation)).CopyTo(copy);
        copy.Position = 0;
        return copy;
    }

    private void List(Stream tar)
    {
        const int SignatureOffset = 257;
        byte[] head = new byte[SignatureOffset + "ustar"u8.Length];
        tar.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        tar.Position = 0;
        TarReader reader = head.AsSpan().EndsWith("ustar"u8) ? Own(new TarReader(tar, leaveOpen: true))
            : throw new UsageException(tar.Length == 0 ? "is empty" : WrongFormat);
        for (long count = 0, characters = 0; reader.GetNextEntry() is { } entry; count++)
        {
            if (count == ImageLimits.Entries || (characters += entry.Name.Length + entry.LinkName.Length) > ImageLimits.NameCharacters)
            {
                throw ImageLimits.TooManyEntries();
            }

            _entries[Normalize(entry.Name)] = entry.DataOffset + entry.Length <= tar.Length ? entry : throw new EndOfStreamException();
            LacksEndMarker = tar.Position >= tar.Length;
        }
    }
}
