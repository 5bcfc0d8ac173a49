// Native programs do not see the real inode number of a real file, or its real place in a listing.

using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// What a native program sees below its simulated disk: shared memory, the generated <see cref="SystemFiles"/>, and the real files. Of a
/// real file it learns only the type, the length, the content and <see cref="RealFiles.Status.Permissions"/>.
/// An image replaces the real files.
/// </summary>
internal sealed class NativeLowerFiles(NativeProgram program, MemoryFiles memory) : LowerFiles(program.Machine, program.Shared)
{
    // Above the numbers of the simulated disk.
    private const long FirstNumber = 1L << 40;

    // The loader maps its cache, so the length decides the addresses of all libraries. It changes with each installed package.
    private const string LoaderCache = "etc/ld.so.cache";
    private const long LoaderCacheUnit = 4 << 20;

    private readonly Dictionary<string, LowerNode?> _real = [];
    private readonly Dictionary<string, StoredNode?> _stored = [];
    private readonly Dictionary<(long Device, long Inode), long> _numbers = [];
    private readonly Dictionary<(long Device, long Inode), string> _loaded = [];

    /// <summary>The process that /proc/self stands for: the last one that has resolved a path.</summary>
    public NativeProcess? Self { get; set; }

    public override (int User, int Group)? Creator => Image is null ? null : Self?.Credentials.Owner;

    private ImageIndex? Image => program.Command.Image;

    /// <summary>Makes the real files that a command names visible.</summary>
    public void Expose(NativeCommand command)
    {
        Mounts = command.Mounts;
        Needed = [.. Mounts.All.Select(static mount => mount.Place)];
        Private.Reveal([command.Program, command.WorkingFolder, .. command.Variables]);
        Private.Reveal(command.Arguments.Select(argument => Path.Combine(command.WorkingFolder, argument)));
        Private.Reveal(Mounts.All.Select(static mount => $"/{mount.Source}"));
    }

    public override string? RealPathOf(string place)
    {
        if (Image is not null)
        {
            return Describe(place)?.RealPath;
        }

        return IsGenerated(place) ? null : base.RealPathOf(place);
    }

    public override StoredNode? Describe(string place, bool followsLink = false)
    {
        if (Image is null)
        {
            return base.Describe(place, followsLink);
        }

        if (!_stored.TryGetValue(place, out StoredNode? node))
        {
            _stored[place] = node = !IsGenerated(place) && Image.Find(place) is { } entry ? Describe(place, entry) : null;
        }

        return node is null || IsReplaced(place) || VolumeOf(place) is not null ? null : node;
    }

    /// <summary>Returns null unless the place has a real regular file.</summary>
    public RealFile? OpenReal(string place) => Find(place) is { Real: not null, Open: { } open } ? (RealFile)open() : null;

    /// <summary>Returns the real path of a file of the image, for which a process is about to get a real descriptor.</summary>
    public string PrepareRealOpen(string place)
    {
        string path = RealPathOf(place)!;
        _loaded[IdentityOf(path)] = place;
        return path;
    }

    /// <summary>The place of the file to which a real descriptor has been opened.</summary>
    public string PlaceOf(string real) => Image is null ? Mounts.PlaceOf(real) : _loaded.GetValueOrDefault(IdentityOf(real), string.Empty);

    public override bool Exists(string place) => Find(place) is not null;

    public override string? LinkAt(string place) => Find(place)?.Link;

    public override int CheckFolder(string place) =>
        Find(place) is not { } node ? ErrorNumber.NoSuchFile : node.IsFolder ? 0 : ErrorNumber.NotDirectory;

    public LowerNode? Find(string place)
    {
        if (RemovedFolders.Contains(place))
        {
            return RemovedFolders.NodeAt(place);
        }

        if (RealPathOf(place) is { } path)
        {
            return _real.TryGetValue(place, out LowerNode? known) ? known : _real[place] = FindReal(place, path);
        }

        if (!IsGenerated(place) || VolumeOf(place) is not null)
        {
            return null;
        }

        return MemoryFiles.Covers(place) ? memory.Find(place) : SystemFiles.Find(Self, place);
    }

    /// <summary>The names in a folder, some of which <see cref="Find"/> may hide.</summary>
    public override IEnumerable<string> Names(string place) => SystemFiles.Names(program, place)
        .Where(name => Image is null || IsGenerated(DiskPath.Join(place, name))).Concat(memory.Names(place))
        .Concat(place == DefaultLocale.Folder && Image is null ? [DefaultLocale.Name] : [])
        .Concat(Find(place) is { IsFolder: true, Real: not null } ? StoredNames(place) : []);

    private static (long, long) IdentityOf(string path) =>
        RealFiles.StatusOf(path, followsLink: true) is { } real ? (real.Device, real.Inode) : default;

    private bool IsGenerated(string place) => Image is null ? SystemFiles.Covers(place) : SystemFiles.CoversImage(place);

    private IEnumerable<string> StoredNames(string place) =>
        Image?.Find(place)!.Children!.Keys.Where(name => Exists(DiskPath.Join(place, MachineFiles.Encode(name)))) ?? base.Names(place);

    private StoredNode Describe(string place, ImageEntry entry)
    {
        // A folder keeps its number when it is copied to the disk.
        long number = entry.Type == NodeStatus.Folder ? FileOverlay.StatusOf(node: null, place).Number : FirstNumber + entry.Number;
        var status = new NodeStatus(entry.Mode, number, entry.Link is null ? entry.Length : Encoding.UTF8.GetByteCount(entry.Link))
        {
            Owner = (entry.User, entry.Group),
            AccessedAt = entry.WrittenAt,
            WrittenAt = entry.WrittenAt,
            ChangedAt = entry.WrittenAt,
        };
        return new StoredNode(status, Image!.RealPathOf(entry), entry.Link);
    }

    private LowerNode? FindReal(string place, string path)
    {
        if (Image is not null && Describe(place) is { Status: var stored, Link: var target })
        {
            return new(stored, target, stored.Type == NodeStatus.Regular ? () => new RealFile(place, path, stored) : null)
            {
                Real = (0, stored.Number),
            };
        }

        if (RealFiles.StatusOf(path, followsLink: false) is not { Type: NodeStatus.Regular or NodeStatus.Folder or NodeStatus.Link } real)
        {
            return place == DefaultLocale.Place ? DefaultLocale.Link() : null;
        }

        (long, long) identity = (real.Device, real.Inode);
        _numbers.TryAdd(identity, FirstNumber + _numbers.Count);
        string? link = real.Type == NodeStatus.Link ? RealFiles.LinkAt(path) : null;
        Private.Reveal(link is null ? string.Empty : Path.GetFullPath(link, Path.GetDirectoryName(path)!));
        long length = link is not null ? Encoding.UTF8.GetByteCount(link)
            : place == LoaderCache ? ((real.Length / LoaderCacheUnit) + 1) * LoaderCacheUnit
            : real.Length;
        NodeStatus status = real.Type == NodeStatus.Folder ? FileOverlay.StatusOf(node: null, place)
            : new(real.Type | (link is null ? real.Permissions : NodeStatus.AllPermissions), _numbers[identity], length);
        status = status with { AccessedAt = Installed, WrittenAt = Installed, ChangedAt = Installed };
        Func<OpenFile>? open = real.Type == NodeStatus.Regular ? () => new RealFile(place, path, status) : null;
        return new LowerNode(status, link, open) { Real = identity };
    }
}
