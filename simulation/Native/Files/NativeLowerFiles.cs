using System.Text;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// What a native program sees below its simulated disk: shared memory, the generated <see cref="SystemFiles"/>, and the real files. Of a
/// real file it learns only the type, the length, the content and <see cref="RealFiles.Status.Permissions"/>.
/// </summary>
internal sealed class NativeLowerFiles(NativeProgram program, MemoryFiles memory) : LowerFiles
{
    // Above the numbers of the simulated disk.
    private const long FirstNumber = 1L << 40;

    // The loader maps its cache, so the length decides the addresses of all libraries. It changes with each installed package.
    private const string LoaderCache = "etc/ld.so.cache";
    private const long LoaderCacheUnit = 4 << 20;

    private static readonly DateTimeOffset Installed = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly Dictionary<string, LowerNode?> _real = [];
    private readonly Dictionary<(long Device, long Inode), long> _numbers = [];

    /// <summary>The process that /proc/self stands for: the last one that has resolved a path.</summary>
    public NativeProcess? Self { get; set; }

    public TemporaryFolders Temporary { get; } = new();

    public override bool Exists(string place) => Find(place) is not null;

    public override string? LinkAt(string place) => Find(place)?.Link;

    public override int CheckFolder(string place) =>
        Find(place) is not { } node ? ErrorNumber.NoSuchFile : node.IsFolder ? 0 : ErrorNumber.NotDirectory;

    public LowerNode? Find(string place) => RemovedFolders.Contains(place) ? RemovedFolders.NodeAt(place)
        : IsInVolume(place) || Temporary.Hides(place) ? null
        : MemoryFiles.Covers(place) ? memory.Find(place)
        : SystemFiles.Covers(place) ? SystemFiles.Find(Self, place)
        : _real.TryGetValue(place, out LowerNode? known) ? known
        : _real[place] = FindReal(place);

    /// <summary>The names in a folder, some of which <see cref="Find"/> may hide.</summary>
    public IEnumerable<string> Names(string place)
    {
        IEnumerable<string> names = SystemFiles.Names(Self, place).Concat(memory.Names(place));
        names = place == DefaultLocale.Folder ? names.Append(DefaultLocale.Name) : names;
        if (!TemporaryFolders.Places.Contains(place) && Find(place) is { IsFolder: true, Real: not null })
        {
            var all = new EnumerationOptions { AttributesToSkip = FileAttributes.None, IgnoreInaccessible = true };
            try
            {
                return [.. names, .. Directory.GetFileSystemEntries(MachineFiles.Decode($"/{place}"), "*", all).Select(DiskPath.NameOf)];
            }
            catch (IOException)
            {
                // The real folder has been removed during the run.
            }
        }

        return names;
    }

    private bool IsInVolume(string place)
    {
        DiskDirectory? folder = program.Machine.Disk.Image.FindDirectory(string.Empty);
        foreach (Range name in place.AsSpan().Split('/'))
        {
            if ((folder = folder!.Visible.GetValueOrDefault(place[name]) as DiskDirectory) is not { IsVolume: false })
            {
                return folder is not null;
            }
        }

        return false;
    }

    private LowerNode? FindReal(string place)
    {
        string path = MachineFiles.Decode($"/{place}");
        if (RealFiles.StatusOf(path, followsLink: false) is not { Type: NodeStatus.Regular or NodeStatus.Folder or NodeStatus.Link } real)
        {
            return place == DefaultLocale.Place ? DefaultLocale.Link() : null;
        }

        (long, long) identity = (real.Device, real.Inode);
        _numbers.TryAdd(identity, FirstNumber + _numbers.Count);
        string? link = real.Type == NodeStatus.Link ? new FileInfo(path).LinkTarget : null;
        Temporary.Reveal(link is null ? string.Empty : Path.GetFullPath(link, Path.GetDirectoryName(path)!));
        long length = link is not null ? Encoding.UTF8.GetByteCount(link)
            : place == LoaderCache ? ((real.Length / LoaderCacheUnit) + 1) * LoaderCacheUnit
            : real.Length;
        NodeStatus status = real.Type == NodeStatus.Folder ? FileOverlay.StatusOf(node: null, place)
            : new(real.Type | (link is null ? real.Permissions : NodeStatus.AllPermissions), _numbers[identity], length);
        status = status with { AccessedAt = Installed, WrittenAt = Installed, ChangedAt = Installed };
        return new LowerNode(status, link, real.Type == NodeStatus.Regular ? () => new RealFile(place, status) : null) { Real = identity };
    }
}
