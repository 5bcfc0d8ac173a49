// .NET makes one or more of these calls for each of its own, and its exception depends on which of them fails. The detours follow it, so
// that they agree with it in rare cases too, and so that a crash or another thread can come between the same calls.

using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Interception.Files.FileCalls;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>The system calls of Linux that take a path. Each one blocks until it has ended, and returns an errno or 0.</summary>
internal static class PathCalls
{
    private const int PathBytesMax = 4095;

    private static Machine Machine => InterceptedRun.Current.Process.Machine;

    /// <summary>Finds the place of a path, which need not exist.</summary>
    public static int Resolve(string path, bool followsLast, out string place)
    {
        int error = MachineFiles.Resolve(Machine, Overlay.Lower, Places.RouteOf(path), followsLast, out place);
        return Encoding.UTF8.GetByteCount(path) > PathBytesMax ? ErrorNumber.NameTooLong : error;
    }

    /// <summary>Returns null if nothing is at the place.</summary>
    public static NodeStatus? StatusAt(string place) =>
        MachineFiles.Node(Machine, place) is { } node ? FileOverlay.StatusOf(node, place) : Overlay.Lower.Describe(place)?.Status;

    public static int Stat(string path, bool followsLast, out NodeStatus status)
    {
        int error = Resolve(path, followsLast, out string place);
        NodeStatus? found = error == 0 ? StatusAt(place) : null;
        status = found.GetValueOrDefault();
        return error != 0 ? error : found is null ? ErrorNumber.NoSuchFile
            : InterceptedRun.Current.Kernel.Faults.FailsStat(Machine, place) ? ErrorNumber.InputOutput : 0;
    }

    public static int ReadLink(string path, out string? target)
    {
        int error = Resolve(path, followsLast: false, out string place);
        target = error != 0 ? null : MachineFiles.Node(Machine, place) is { } node ? node.LinkTarget : Overlay.Lower.LinkAt(place);
        return error != 0 || target is not null ? error : Overlay.Exists(place) ? ErrorNumber.InvalidArgument : ErrorNumber.NoSuchFile;
    }

    /// <summary>Replaces the last name of a path while it is a link, but at most so often.</summary>
    public static string FollowLinks(string path, int count) =>
        count == 0 || ReadLink(path, out string? target) != 0 ? path
            : FollowLinks(Path.IsPathRooted(target) ? target : Path.Join(Path.GetDirectoryName(path), target), count - 1);

    public static int ChangeAttributes(string path, bool followsLast, Action<DiskNode> change) =>
        Resolve(path, followsLast, out string place) is var error and not 0 ? error
            : Overlay.ChangeAttributes(MachineFiles.Node(Machine, place), place, change);

    /// <summary>Finds the place of a folder that is to be listed.</summary>
    public static int OpenFolder(string path, out string place) =>
        Resolve(path, followsLast: true, out place) is var error and not 0 ? error
            : Overlay.IsFolder(place) ? 0 : Overlay.Exists(place) ? ErrorNumber.NotDirectory : ErrorNumber.NoSuchFile;

    /// <summary>Lists a folder, with "." and "..". As on ext4, a hash of the names orders them, and each disk has its own.</summary>
    public static List<(string Name, int Type)> ReadFolder(string place)
    {
        Machine owner = Machine;
        while (owner.Options.SharesDiskOf is { } other)
        {
            owner = other;
        }

        ulong salt = StableHash.Combine(StableHash.Mix(owner.World.Options.Seed), (ulong)owner.Index);
        IEnumerable<(string Name, int Type)> entries =
            from name in MachineFiles.List(Machine, place, Overlay.Lower.Names(place))
            let inner = DiskPath.Join(place, MachineFiles.Encode(name))
            let status = Places.IsArtificial(inner) ? null : StatusAt(inner)
            where status is not null
            orderby StableHash.Combine(salt, StableHash.Of(name))
            select (name, status.Value.Type);
        Overlay.Watcher?.Invoke(place, InotifyMask.Accessed | InotifyMask.IsFolder, 0);
        return Overlay.IsFolder(place) ? [(".", NodeStatus.Folder), ("..", NodeStatus.Folder), .. entries] : [];
    }

    public static int MakeFolder(string path, int mode)
    {
        const int StickyAndPermissions = 0b1_111_111_111;
        return Change(path, place => Overlay.CreateFolder(place, Masked(mode) & StickyAndPermissions));
    }

    public static int MakeFile(string path, int mode) => AddName(path, place => Overlay.CreateNode(place, specialType: null, Masked(mode)));

    public static int RemoveFolder(string path) => Change(path, Overlay.RemoveFolder);

    public static int Unlink(string path) =>
        Change(path, place => IsNoFolder(path, place) ? FileOperation.Ends(ErrorNumber.NotDirectory) : Overlay.Unlink(place));

    public static int Rename(string source, string target)
    {
        // Linux finds both folders before it looks at either name.
        int[] errors = [CheckParent(source), CheckParent(target), ResolveName(source, out string from)];
        return Array.Find(errors, static error => error != 0) is var first and not 0 ? first
            : !Overlay.Exists(from) ? ErrorNumber.NoSuchFile
            : Change(target, to => CrossesDevices(from, to) ? FileOperation.Ends(ErrorNumber.CrossDevice)
                : IsNoFolder(source, from) || IsNoFolder(target, from) ? FileOperation.Ends(ErrorNumber.NotDirectory)
                : Overlay.Rename(from, to));
    }

    public static int Link(string source, string target) =>
        Resolve(source, followsLast: false, out string from) is var error and not 0 ? error
            : !Overlay.Exists(from) ? ErrorNumber.NoSuchFile
            : AddName(target, to => CrossesDevices(from, to) ? FileOperation.Ends(ErrorNumber.CrossDevice)
                : Overlay.CreateHardLink(from, to));

    public static int MakeSymbolicLink(string path, string target) => AddName(path, place => Overlay.CreateSymbolicLink(place, target));

    // A call that changes a name does not follow a link of that name, even before a slash.
    private static int ResolveName(string path, out string place) =>
        Resolve(Path.TrimEndingDirectorySeparator(path), followsLast: false, out place);

    private static int CheckParent(string path) =>
        OpenFolder(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(path)) ?? path, out _);

    private static bool CrossesDevices(string from, string to) =>
        MachineFiles.IsWithin(from, KernelFiles.SharedMemory) != MachineFiles.IsWithin(to, KernelFiles.SharedMemory);

    // A final slash demands a folder.
    private static bool IsNoFolder(string path, string place) =>
        Path.EndsInDirectorySeparator(path) && StatusAt(place) is { Type: not NodeStatus.Folder };

    private static int AddName(string path, Func<string, FileOperation> add) => Change(path, place =>
        Path.EndsInDirectorySeparator(path) && !Overlay.Exists(place) ? FileOperation.Ends(ErrorNumber.NoSuchFile) : add(place));

    private static int Change(string path, Func<string, FileOperation> change) =>
        ResolveName(path, out string place) is var error and not 0 ? error : (int)-Wait(change(place));
}
