// Devices, named pipes and extended attributes are left out.

using System.Formats.Tar;
using SimGraph.Hosting.Model.Syntax;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>Turns the layers of an image into the folder of an <see cref="ImageIndex"/>.</summary>
internal sealed class LayerUnpacker
{
    // The permissions that programs see are in the index. A program may make any file executable there.
    private const UnixFileMode RealMode = (UnixFileMode)0b111_101_101;

    private readonly LayerTree _tree = new();
    private readonly List<ImageEntry> _files = [];
    private readonly ImageIndex _index;
    private long _bytesLeft = ImageLimits.Bytes;
    private long _nameCharacters;

    /// <param name="folder">An empty folder.</param>
    public LayerUnpacker(string folder) => _index = new ImageIndex(folder, _tree.Root);

    public void Unpack(ImageArchive archive, StoredImage image, CancellationToken cancellation)
    {
        foreach (StoredLayer layer in image.Layers)
        {
            using var content = new DigestStream(archive.OpenLayer(layer.File), cancellation) { BytesMax = _bytesLeft };
            Apply(content);
            content.Verify(layer.File, layer.TarDigest);
            _bytesLeft -= content.Position;
        }

        HashSet<int> named = _tree.ListNumbers();
        foreach (ImageEntry replaced in _files.Where(file => !named.Contains(file.Number)))
        {
            File.Delete(_index.RealPathOf(replaced));
        }

        _index.Save();
    }

    // Devices and named pipes are left out, because each machine has its own.
    private static int? TypeOf(TarEntry entry) => entry.EntryType switch
    {
        _ when entry is PaxTarEntry pax && pax.ExtendedAttributes.Keys.Any(IsOfSparseFile) =>
            throw new UsageException($"has the sparse file {Spelling.Quote(entry.Name)}, which is not supported"),
        TarEntryType.RegularFile or TarEntryType.V7RegularFile or TarEntryType.ContiguousFile => NodeStatus.Regular,
        TarEntryType.Directory => NodeStatus.Folder,
        TarEntryType.SymbolicLink when entry.LinkName.Length > 0 => NodeStatus.Link,
        _ => null,
    };

    private static bool IsOfSparseFile(string attribute) => attribute.StartsWith("GNU.sparse.", StringComparison.Ordinal);

    // A whiteout hides only the files of earlier layers, wherever it is in its own. So all other changes wait for the end of the layer.
    private void Apply(DigestStream content)
    {
        using var reader = new TarReader(content, leaveOpen: true);
        List<Action> additions = [];
        while (ReadHeaders(reader, content) is { } entry)
        {
            int number = _tree.NextNumber();
            string[] path = ImageArchive.Split(entry.Name);
            if (path is [] || entry is PaxGlobalExtendedAttributesTarEntry)
            {
                continue;
            }

            if (path[^1].StartsWith(LayerTree.WhiteoutPrefix, StringComparison.Ordinal))
            {
                _tree.ApplyWhiteout(path);
            }
            else if (entry.EntryType == TarEntryType.HardLink)
            {
                string[] target = ImageArchive.Split(entry.LinkName);
                additions.Add(() => _tree.Link(path, target));
            }
            else
            {
                ImageEntry? added = TypeOf(entry) is { } type ? Store(entry, type, number) : null;
                additions.Add(() => _tree.Put(path, added));
            }
        }

        additions.ForEach(static add => add());
    }

    private TarEntry? ReadHeaders(TarReader reader, DigestStream content)
    {
        content.ReadsHeaders = true;
        TarEntry? entry = reader.GetNextEntry();
        content.ReadsHeaders = false;
        if (entry is not null && (_nameCharacters += entry.Name.Length + entry.LinkName.Length) > ImageLimits.NameCharacters)
        {
            throw ImageLimits.TooManyEntries();
        }

        return entry?.Length > content.BytesMax - content.Position ? throw ImageLimits.TooLarge() : entry;
    }

    private ImageEntry Store(TarEntry entry, int type, int number)
    {
        bool isLink = type == NodeStatus.Link;
        int mode = type | (isLink ? NodeStatus.AllPermissions : (int)entry.Mode & NodeStatus.PermissionBits);
        var node = new ImageEntry(number, mode, entry.Uid, entry.Gid, entry.ModificationTime, entry.Length, isLink ? entry.LinkName : null);
        if (type != NodeStatus.Regular)
        {
            return node;
        }

        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, Share = FileShare.Read };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = RealMode;
        }

        using var file = new FileStream(_index.RealPathOf(node), options);
        entry.DataStream?.CopyTo(file);
        _files.Add(node);
        return file.Position == node.Length ? node : throw new EndOfStreamException();
    }
}
