using System.Text;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// What a native program sees below its simulated disk: shared memory, the generated <see cref="SystemFiles"/>, and the real files. Of a
/// real file it learns only the type, the length, the content and <see cref="RealFiles.Status.Permissions"/>.
/// </summary>
internal sealed class NativeLowerFiles(NativeProgram program, MemoryFiles memory) : LowerFiles(program.Machine)
{
    // Above the numbers of the simulated disk.
    private const long FirstNumber = 1L << 40;

    // The loader maps its cache, so the length decides the addresses of all libraries. It changes with each installed package.
    private const string LoaderCache = "etc/ld.so.cache";
    private const long LoaderCacheUnit = 4 << 20;

    private readonly Dictionary<string, LowerNode?> _real = [];
    private readonly Dictionary<(long Device, long Inode), long> _numbers = [];

    /// <summary>The process that /proc/self stands for: the last one that has resolved a path.</summary>
    public NativeProcess? Self { get; set; }

    /// <summary>Makes the real files that a command names visible.</summary>
    public void Expose(NativeCommand command)
    {
        Mounts = command.Mounts;
        Needed = [.. Mounts.All.Select(static mount => mount.Place)];
        Private.Reveal([command.Program, command.WorkingFolder, .. command.Variables]);
        Private.Reveal(command.Arguments.Select(argument => Path.Combine(command.WorkingFolder, argument)));
        Private.Reveal(Mounts.All.Select(static mount => $"/{mount.Source}"));
    }

    public override string? RealPathOf(string place) => IsGenerated(place) ? null : base.RealPathOf(place);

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
    public override IEnumerable<string> Names(string place) => SystemFiles.Names(Self, place).Concat(memory.Names(place))
        .Concat(place == DefaultLocale.Folder ? [DefaultLocale.Name] : [])
        .Concat(Find(place) is { IsFolder: true, Real: not null } ? base.Names(place) : []);

    private static bool IsGenerated(string place) => MemoryFiles.Covers(place) || SystemFiles.Covers(place);

    private LowerNode? FindReal(string place, string path)
    {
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
