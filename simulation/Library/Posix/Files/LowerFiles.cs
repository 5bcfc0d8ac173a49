using System.Runtime.CompilerServices;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Files;

/// <summary>The read-only layer below the simulated disk: the real files that a program may see, at their simulated places.</summary>
internal class LowerFiles(Machine machine, SharedKernel kernel)
{
    /// <summary>All times of a real file. The real ones differ in each clone.</summary>
    public static readonly DateTimeOffset Installed = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    // The places belong to the content of a disk, so a wipe reveals the real files again.
    private static readonly ConditionalWeakTable<DiskImage, HashSet<string>> Replaced = [];

    public FolderMounts Mounts { get; set; } = FolderMounts.None;

    public PrivateFolders Private { get; init; } = new();

    /// <summary>The places of the runtime and the program, which no volume hides.</summary>
    public IReadOnlyList<string> Needed { get; set; } = [];

    /// <summary>The owner of the files that the current call creates. It is valid until the call first waits.</summary>
    public virtual (int User, int Group)? Creator => null;

    /// <summary>The places that have been copied to a disk. Their real files must not reappear when the copy is deleted.</summary>
    public static HashSet<string> ReplacedOn(DiskImage image) => Replaced.GetOrAdd(image, static _ => []);

    /// <summary>The real path that a place stands for, which need not exist; null if the real file system is hidden there.</summary>
    public virtual string? RealPathOf(string place)
    {
        if (IsReplaced(place) || DescribesRealMachine(place))
        {
            return null;
        }

        string? volume = VolumeOf(place);
        if (volume is not null && !Needed.Any(needed => MachineFiles.IsWithin(place, needed) && MachineFiles.IsWithin(needed, volume)))
        {
            return null;
        }

        // A mount at a place such as / or /usr/bin adds to the real files.
        if (Mounts.Find(place)?.RealPathOf(place) is { } mounted && RealFiles.StatusOf(Used(mounted), followsLink: false) is not null)
        {
            return mounted;
        }

        return Private.Hides(place) ? null : Used(MachineFiles.Decode($"/{place}"));
    }

    public virtual bool Exists(string place) => RealPathOf(place) is { } path && RealFiles.StatusOf(path, followsLink: false) is not null;

    /// <summary>Describes what is stored for a place; null if nothing is, or if it is hidden.</summary>
    public virtual StoredNode? Describe(string place, bool followsLink = false)
    {
        if (RealPathOf(place) is not { } path || RealFiles.StatusOf(path, followsLink) is not { } real)
        {
            return null;
        }

        var status = new NodeStatus(real.Type | real.Permissions, Number: 0, real.Length) { WrittenAt = Installed };
        return new StoredNode(status, path, real.Type == NodeStatus.Link ? RealFiles.LinkAt(path) : null);
    }

    /// <summary>Returns the content of a real file; null if it cannot be read.</summary>
    public virtual SparseBytes? Read(string path) => RealFiles.Read(path);

    /// <summary>The names in a folder, in ordinal order.</summary>
    public virtual IEnumerable<string> Names(string place)
    {
        List<string> real = Private.Contains(place) ? [] : RealFiles.Names(Used(MachineFiles.Decode($"/{place}/")));
        List<string> mounted = Mounts.Find(place) is { } mount ? RealFiles.Names(Used($"{mount.RealPathOf(place)}/")) : [];
        IEnumerable<string> mounts = Mounts.All.Where(inner => inner.Place.Length > 0 && DiskPath.DirectoryOf(inner.Place) == place)
            .Select(static inner => DiskPath.NameOf(inner.Place));
        return real.Union(mounted).Union(mounts).Order(StringComparer.Ordinal)
            .Where(name => RealPathOf(DiskPath.Join(place, MachineFiles.Encode(name))) is not null);
    }

    /// <summary>The target of a symbolic link; null for anything else, and for links that the real system is left to follow.</summary>
    public virtual string? LinkAt(string place) => null;

    /// <summary>Spells the target of a link as the simulated disk does.</summary>
    public virtual string RouteOf(string target) => target;

    /// <summary>The errno for a path that continues after this place; 0 for a folder, or if a later step reports the error.</summary>
    public virtual int CheckFolder(string place) => 0;

    /// <summary>Is called when a whole file has just been copied to the simulated disk.</summary>
    public virtual void NoteCopy(string place)
    {
    }

    /// <summary>The place of the innermost volume that contains a place, or null.</summary>
    protected string? VolumeOf(string place)
    {
        string? volume = null;
        DiskDirectory? folder = machine.Disk.Image.FindDirectory(string.Empty);
        foreach (Range name in place.AsSpan().Split('/'))
        {
            folder = folder?.Visible.GetValueOrDefault(place[name]) as DiskDirectory;
            volume = folder is { IsVolume: true } ? place[..name.End] : volume;
        }

        return volume;
    }

    private string Used(string path)
    {
        kernel.UsingRealPath?.Invoke(path);
        return path;
    }

    // ASP.NET Core reads the mounts and the control group to decide whether it warns about the folder of its keys.
    private static bool DescribesRealMachine(string place) =>
        place is "etc/localtime" or "etc/timezone" or "etc/machine-id" or ".dockerenv" or "proc/1/cgroup" or "proc/self/mountinfo"
        || place.EndsWith("/zoneinfo/localtime", StringComparison.Ordinal);

    protected bool IsReplaced(string place) =>
        Replaced.TryGetValue(machine.Disk.Image, out HashSet<string>? places) && place.Length > 0
        && (places.Contains(place) || IsReplaced(DiskPath.DirectoryOf(place)));
}
