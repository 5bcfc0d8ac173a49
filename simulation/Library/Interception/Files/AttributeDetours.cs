using System.IO.Compression;
using System.Runtime.CompilerServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Files.FileCalls;
using static SimGraph.Simulation.Interception.Files.FolderDetours;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Reads and changes what a machine's disk knows about a file: whether it exists, its length, its times and its mode.</summary>
internal static class AttributeDetours
{
    private const string Info = "System.IO.FileSystemInfo";
    private const string Drive = "System.IO.DriveInfo, System.IO.FileSystem.DriveInfo";
    private const string Zip = "System.IO.Compression.ZipFile";
    private const long CapacityMax = 1L << 40;

    private static readonly DateTimeOffset TimeOfMissing = new(DateTime.FromFileTimeUtc(0));

    private static DiskImage Image => InterceptedRun.Current.Process.Machine.Disk.Image;

    public static FileAttributes AttributesOf(string path, bool isFolder)
    {
        FileAttributes attributes =
            (isFolder ? FileAttributes.Directory : 0) | (Path.GetFileName(path) is ['.', ..] ? FileAttributes.Hidden : 0);
        return attributes == 0 ? FileAttributes.Normal : attributes;
    }

    [Replaces(Names, "FileExists", Where = "Windows")]
    private static bool FileExists(string path) =>
        !Path.EndsInDirectorySeparator(path) && StatusOf(path) is { Type: not NodeStatus.Folder };

    [Replaces(Names, "DirectoryExists", Where = "Windows")]
    private static bool FolderExists(string path) => StatusOf(path) is { Type: NodeStatus.Folder };

    [Replaces(Names, "FileExists", Where = "Unix")]
    private static bool FileExists(ReadOnlySpan<char> path) => FileExists(path.ToString());

    [Replaces(Names, "DirectoryExists", Where = "Unix")]
    private static bool FolderExists(ReadOnlySpan<char> path) => FolderExists(path.ToString());

    [Replaces("System.IO.Path", "ExistsCore")]
    private static bool Exists(string path, out bool isFolder) => (isFolder = FolderExists(path)) || FileExists(path);

    [Replaces(Names, "GetAttributes")]
    private static FileAttributes GetAttributes(object file) => AttributesOf(PathOf(file), Existing(file).Type == NodeStatus.Folder);

    [Replaces(Names, "GetLastWriteTime")]
    [Replaces(Names, "GetCreationTime")]
    [Replaces(Names, "GetLastAccessTime")]
    private static DateTimeOffset GetTime(object file) => TimeOf(StatusOf(PathOf(file)));

    [Replaces(Names, "GetUnixFileMode", Where = "Unix")]
    private static UnixFileMode GetMode(object file) => (UnixFileMode)(Existing(file).Mode & NodeStatus.PermissionBits);

    [Replaces(Names, "SetLastWriteTime")]
    [Replaces(Info, "set_LastWriteTimeCore")]
    private static void SetTime(object file, DateTimeOffset time) => Change(file, node => node.WrittenAt = time);

    [Replaces(Names, "SetUnixFileMode", Where = "Unix")]
    [Replaces(Info, "set_UnixFileModeCore")]
    private static void SetMode(object file, UnixFileMode mode) => Change(file, node => node.Mode = (int)mode);

    // The disk keeps no other times, and no attributes.
    [Replaces(Names, "SetCreationTime")]
    [Replaces(Names, "SetLastAccessTime")]
    [Replaces(Names, "SetAttributes")]
    [Replaces(Info, "set_CreationTimeCore")]
    [Replaces(Info, "set_LastAccessTimeCore")]
    [Replaces(Info, "set_Attributes")]
    private static void SetOther(object file) => _ = Existing(file);

    [Replaces(Info, "get_ExistsCore")]
    private static bool Exists(FileSystemInfo info) =>
        Cached(info) is { } status && (status.Type == NodeStatus.Folder) == (info is DirectoryInfo);

    [Replaces(Info, "get_LengthCore")]
    private static long GetLength(FileSystemInfo info) => Cached(info)?.Length ?? throw ExceptionOf(ErrorNumber.NoSuchFile, info.FullName);

    [Replaces(Info, "get_Attributes")]
    private static FileAttributes GetCachedAttributes(FileSystemInfo info) =>
        Cached(info) is { } status ? AttributesOf(info.FullName, status.Type == NodeStatus.Folder) : (FileAttributes)(-1);

    [Replaces(Info, "get_LastWriteTimeCore")]
    [Replaces(Info, "get_CreationTimeCore")]
    [Replaces(Info, "get_LastAccessTimeCore")]
    private static DateTimeOffset GetCachedTime(FileSystemInfo info) => TimeOf(Cached(info));

    [Replaces(Info, "get_UnixFileModeCore", Where = "Unix")]
    private static UnixFileMode GetCachedMode(FileSystemInfo info) =>
        (UnixFileMode)((Cached(info)?.Mode & NodeStatus.PermissionBits) ?? -1);

    [Replaces(Info, "InvalidateCore")]
    private static void Invalidate(FileSystemInfo info) => InterceptedRun.Current.Part<Statuses>().Known.Remove(info);

    [Replaces(Info, "Refresh")]
    private static void Refresh(FileSystemInfo info)
    {
        Invalidate(info);
        _ = Cached(info);
    }

    [Replaces($"{Zip}Extensions, {Zip}", "SetExternalAttributes", Where = "Unix")]
    private static void CopyMode(FileStream file, ZipArchiveEntry entry) => entry.ExternalAttributes = Existing(file.Name).Mode << 16;

    // A run sees no links.
    [Replaces(Info, "get_LinkTarget")]
    private static string? GetLinkTarget() => null;

    [Replaces(Names, "ResolveLinkTarget")]
    private static FileSystemInfo? ResolveLink(string path) =>
        Existing(path).Type == NodeStatus.Link ? throw new NotSupportedException() : null;

    [Replaces(Drive, "get_TotalSize")]
    private static long GetCapacity() => Math.Min(Image.CapacityBytes, CapacityMax);

    [Replaces(Drive, "get_AvailableFreeSpace")]
    [Replaces(Drive, "get_TotalFreeSpace")]
    private static long GetFreeSpace() => Math.Min(Image.BytesFree, GetCapacity() - Image.BytesUsed);

    private static DateTimeOffset TimeOf(NodeStatus? status) => status is { } found ? found.WrittenAt ?? World.Epoch : TimeOfMissing;

    private static string PathOf(object file) => file switch
    {
        SafeFileHandle handle => FileDetours.Find(handle)?.Path ?? $"{RuntimeMembers.Read(handle, "_path")}",
        FileSystemInfo info => info.FullName,
        _ => (string)file,
    };

    private static NodeStatus Existing(object file) => StatusOf(PathOf(file)) ?? throw ExceptionOf(ErrorNumber.NoSuchFile, PathOf(file));

    private static void Change(object file, Action<DiskNode> change)
    {
        string place = Places.Of(PathOf(file));
        Run(FileOperation.Ends(Overlay.ChangeAttributes(MachineFiles.Node(InterceptedRun.Current.Process.Machine, place), place, change)),
            PathOf(file));
        if (file is FileSystemInfo info)
        {
            Invalidate(info);
        }
    }

    // As in .NET, an object shows what it has first read until it is refreshed.
    private static NodeStatus? Cached(FileSystemInfo info) =>
        InterceptedRun.Current.Part<Statuses>().Known.GetOrAdd(info, static one => new(StatusOf(one.FullName))).Value;

    private sealed class Statuses
    {
        public ConditionalWeakTable<FileSystemInfo, StrongBox<NodeStatus?>> Known { get; } = [];
    }
}
