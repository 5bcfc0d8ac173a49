using System.Runtime.CompilerServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Files.FileCalls;
using static SimGraph.Simulation.Interception.Files.FolderDetours;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>
/// Reads and changes what a machine's disk knows about a file: whether it exists, its length, its times and its mode. The file is a path,
/// a handle or a <c>FileSystemInfo</c>.
/// </summary>
internal static class AttributeDetours
{
    private const string Info = "System.IO.FileSystemInfo";

    private static readonly FileAttributes AllAttributes = Enum.GetValues<FileAttributes>().Aggregate(static (all, one) => all | one);

    /// <summary>Lets an object show the present state of its file, until it is refreshed again.</summary>
    [Replaces(Info, "Refresh")]
    [Detour(Info, "Init")]
    public static void Refresh(FileSystemInfo info) => (MemoryOf(info).Facts, MemoryOf(info).Link) = (FileFacts.Of(info.FullName), null);

    [Replaces(Names, "FileExists", Where = "Windows")]
    private static bool FileExists(string path) => FileFacts.Of(path) is { Exists: true, IsFolder: false };

    [Replaces(Names, "DirectoryExists", Where = "Windows")]
    private static bool FolderExists(string path) => IsFolder(path);

    [Replaces(Names, "FileExists", Where = "Unix")]
    private static bool FileExists(ReadOnlySpan<char> path) => FileExists(path.ToString());

    [Replaces(Names, "DirectoryExists", Where = "Unix")]
    private static bool FolderExists(ReadOnlySpan<char> path) => IsFolder(path.ToString());

    [Replaces("System.IO.Path", "ExistsCore")]
    private static bool Exists(string path, out bool isFolder)
    {
        int error = PathCalls.Stat(path, followsLast: false, out NodeStatus status);
        isFolder = status.Type == NodeStatus.Folder;
        return error == 0;
    }

    [Replaces(Info, "get_ExistsCore")]
    private static bool Exists(FileSystemInfo info) =>
        (MemoryOf(info).Facts ??= FileFacts.Of(info.FullName)) is { Exists: true } facts && facts.IsFolder == (info is DirectoryInfo);

    [Replaces(Info, "get_LengthCore")]
    private static long GetLength(object file) => FactsOf(file).Own.Length;

    [Replaces(Names, "GetAttributes")]
    [Replaces(Info, "get_Attributes")]
    private static FileAttributes GetAttributes(object file) => FactsOf(file) is var facts && (facts.Exists || file is FileSystemInfo)
        ? facts.AttributesOf((file as FileSystemInfo)?.Name ?? Path.GetFileName(PathOf(file)))
        : throw ExceptionOf(ErrorNumber.NoSuchFile, PathOf(file));

    [Replaces(Names, "GetUnixFileMode", Where = "Unix")]
    [Replaces(Info, "get_UnixFileModeCore", Where = "Unix")]
    private static UnixFileMode GetMode(object file) => FactsOf(file) is var facts && (facts.Target is not null || file is FileSystemInfo)
        ? facts.Mode : throw ExceptionOf(ErrorNumber.NoSuchFile, PathOf(file));

    [Replaces(Names, "GetLastWriteTime")]
    [Replaces(Info, "get_LastWriteTimeCore")]
    private static DateTimeOffset GetWriteTime(object file) => FactsOf(file).WrittenAt;

    [Replaces(Names, "GetLastAccessTime")]
    [Replaces(Info, "get_LastAccessTimeCore")]
    private static DateTimeOffset GetAccessTime(object file) => FactsOf(file).AccessedAt;

    [Replaces(Names, "GetCreationTime")]
    [Replaces(Info, "get_CreationTimeCore")]
    private static DateTimeOffset GetCreationTime(object file) => FactsOf(file).CreatedAt;

    [Replaces(Info, "get_LinkTarget")]
    private static string? GetLinkTarget(FileSystemInfo info) =>
        (MemoryOf(info).Link ??= new(PathCalls.ReadLink(info.FullName, out string? target) == 0 ? target : null)).Value;

    // Linux cannot set the time of the creation, so .NET sets the one from which it derives it.
    [Replaces(Names, "SetLastWriteTime")]
    [Replaces(Names, "SetCreationTime")]
    private static void SetWriteTime(object file, DateTimeOffset time, bool isFolder) =>
        SetTimes(file, isFolder, written: time.ToUniversalTime());

    [Replaces(Names, "SetLastWriteTime", IsExact = true)]
    [Replaces(Names, "SetCreationTime", IsExact = true)]
    [Replaces(Info, "set_LastWriteTimeCore")]
    [Replaces(Info, "set_CreationTimeCore")]
    private static void SetWriteTime(object file, DateTimeOffset time) => SetWriteTime(file, time, file is DirectoryInfo);

    [Replaces(Names, "SetLastAccessTime")]
    private static void SetAccessTime(object file, DateTimeOffset time, bool isFolder) =>
        SetTimes(file, isFolder, accessed: time.ToUniversalTime());

    [Replaces(Names, "SetLastAccessTime", IsExact = true)]
    [Replaces(Info, "set_LastAccessTimeCore")]
    private static void SetAccessTime(object file, DateTimeOffset time) => SetAccessTime(file, time, file is DirectoryInfo);

    [Replaces(Names, "SetUnixFileMode", Where = "Unix")]
    [Replaces(Info, "set_UnixFileModeCore")]
    private static void SetMode(object file, UnixFileMode mode) =>
        Change(file, isFolder: false, followsLink: true, ((int)mode & ~NodeStatus.PermissionBits) == 0 ? node => node.Mode = (int)mode
            : throw new ArgumentException("Invalid UnixFileMode value.", nameof(mode)));

    // Linux has only the attribute ReadOnly, as the lack of the permissions to write.
    [Replaces(Names, "SetAttributes")]
    [Replaces(Info, "set_Attributes")]
    private static void SetAttributes(object file, FileAttributes attributes)
    {
        const int AnyoneWrites = 0b010_010_010;
        FileFacts facts = (attributes & ~AllAttributes) == 0 ? FactsOf(file)
            : throw new ArgumentException("Invalid File or Directory attributes value.", nameof(attributes));
        Check(facts.Error, PathOf(file));
        int old = (facts.Target ?? facts.Own).Mode & NodeStatus.PermissionBits;
        int mode = attributes.HasFlag(FileAttributes.ReadOnly) ? old & ~AnyoneWrites
            : (old & FileFacts.OwnerReads) != 0 ? old | FileFacts.OwnerWrites : old;
        if (mode != old)
        {
            Change(file, file is DirectoryInfo, followsLink: true, node => node.Mode = mode);
        }

        Forget(file);
    }

    [Replaces(Info, "InvalidateCore")]
    private static void Invalidate(FileSystemInfo info) => InterceptedRun.Current.Part<Memories>().Known.Remove(info);

    // .NET always sets both times. For "link/", it reads the other time from the link, and writes it to the target.
    private static void SetTimes(object file, bool isFolder, DateTimeOffset? written = null, DateTimeOffset? accessed = null)
    {
        Forget(file);
        FileFacts facts = FactsOf(file);
        Check(facts.Error, PathOf(file));
        (written, accessed) = (written ?? facts.WrittenAt, accessed ?? facts.AccessedAt);
        Change(file, isFolder, followsLink: false, node => (node.WrittenAt, node.AccessedAt) = (written.Value, accessed.Value));
    }

    private static void Change(object file, bool isFolder, bool followsLink, Action<DiskNode> change)
    {
        int error = file is SafeFileHandle handle ? FileDetours.Changed(handle).ChangeAttributes(change)
            : PathCalls.ChangeAttributes(PathOf(file), followsLink, change);
        Check(isFolder && error == ErrorNumber.NoSuchFile ? ErrorNumber.NotDirectory : error, PathOf(file));
        Forget(file);
    }

    private static string PathOf(object file) => file switch
    {
        SafeFileHandle handle => $"{FileDetours.PathOf(handle)}",
        FileSystemInfo info => info.FullName,
        _ => (string)file,
    };

    // As in .NET, an object shows what it has first read until it is refreshed, but does not keep an error.
    private static FileFacts FactsOf(object file)
    {
        if (file is not FileSystemInfo info)
        {
            return (file is SafeFileHandle handle ? FileFacts.Of(handle) : FileFacts.Of((string)file)).Checked(PathOf(file));
        }

        FileFacts facts = MemoryOf(info).Facts ?? FileFacts.Of(info.FullName);
        Forget(info);
        return MemoryOf(info).Facts = facts.Checked(info.FullName);
    }

    private static void Forget(object file) => (file is FileSystemInfo info ? MemoryOf(info) : null)?.Facts = null;

    private static Remembered MemoryOf(FileSystemInfo info) =>
        InterceptedRun.Current.Part<Memories>().Known.GetOrAdd(info, static _ => new());

    private sealed class Remembered
    {
        public FileFacts? Facts { get; set; }

        public StrongBox<string?>? Link { get; set; }
    }

    private sealed class Memories
    {
        public ConditionalWeakTable<FileSystemInfo, Remembered> Known { get; } = [];
    }
}
