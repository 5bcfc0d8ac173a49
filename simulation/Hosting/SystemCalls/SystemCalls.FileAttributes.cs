using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Files;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting;

/// <summary>
/// Modes, times and sizes. Permissions are stored but not enforced, as for root, so that a run does not depend on the user who starts it.
/// </summary>
internal static unsafe partial class SystemCalls
{
    private const int AllPermissions = 0b111_111_111;
    private const int OwnerPermissions = 0b111_000_000;
    private const int ExecutePermissions = 0b001_001_001;
    private const int Umask = 0b000_010_010;
    private const int ModeBits = 0xFFF;

    /// <summary>The result of <c>stat</c>.</summary>
    public struct FileStatus
    {
        public int Flags;
        public int Mode;
        public uint Uid;
        public uint Gid;
        public long Size;
        public long ATime;
        public long ATimeNsec;
        public long MTime;
        public long MTimeNsec;
        public long CTime;
        public long CTimeNsec;
        public long BirthTime;
        public long BirthTimeNsec;
        public long Dev;
        public long RDev;
        public long Ino;
        public uint UserFlags;
    }

    /// <summary>A <c>timespec</c>.</summary>
    public struct TimeSpecification
    {
        public long Seconds;
        public long Nanoseconds;
    }

    /// <summary>The result of <c>statfs</c>, in bytes.</summary>
    public struct SpaceInformation
    {
        public long Available;
        public long Free;
        public long Total;
    }

    public static int FStat(nint descriptor, FileStatus* status, ref bool real)
    {
        const int PipeType = 0x1000, SocketType = 0xC000;
        if (Caller?.Descriptors.Socket(descriptor) is { } socket)
        {
            int type = socket is UnixSocket { IsPipe: true } ? PipeType : SocketType;
            *status = new FileStatus { Mode = type | OwnerPermissions, Uid = RealUser(), Ino = descriptor };
            return 0;
        }

        return File(descriptor, ref real) is { } file ? FillStatus(NodeOf(file), file.Path, status) : 0;
    }

    public static int Stat(byte* path, FileStatus* status, ref bool real) => StatPath(path, followsLast: true, status, ref real);

    public static int LStat(byte* path, FileStatus* status, ref bool real) => StatPath(path, followsLast: false, status, ref real);

    public static int Access(byte* path, int mode, ref bool real)
    {
        _ = SimulatedPath(path, ref real);
        return 0;
    }

    public static int ChMod(byte* path, int mode, ref bool real) =>
        ChangeAttributes(path, followsLast: true, node => node.Mode = mode & ModeBits, ref real);

    public static int FChMod(nint descriptor, int mode, ref bool real) =>
        ChangeAttributes(descriptor, node => node.Mode = mode & ModeBits, ref real);

    public static int UTimensat(byte* path, TimeSpecification* times, ref bool real) =>
        ChangeAttributes(path, followsLast: false, node => SetTimes(node, times), ref real);

    public static int FUTimens(nint descriptor, TimeSpecification* times, ref bool real) =>
        ChangeAttributes(descriptor, node => SetTimes(node, times), ref real);

    /// <summary>Every path is on the machine's one disk.</summary>
    public static int GetSpaceInfoForMountPoint(byte* path, SpaceInformation* space, ref bool real)
    {
        if (!TryResolve(path, followsLast: true, ref real, out string place))
        {
            return -1;
        }

        DiskImage image = Caller!.Machine.Disk.Image;
        *space = new SpaceInformation { Available = image.BytesFree, Free = image.BytesFree, Total = image.CapacityBytes };
        return Exists(place) ? 0 : Fail(ErrorNumber.NoSuchFile);
    }

    private static int StatPath(byte* path, bool followsLast, FileStatus* status, ref bool real)
    {
        if (!TryResolve(path, followsLast, ref real, out string place))
        {
            return -1;
        }

        if (MachineFiles.Node(Caller!.Machine, place) is { } node)
        {
            return Caller.Shared.Faults.FailsStat(Caller.Machine, place) ? Fail(ErrorNumber.InputOutput) : FillStatus(node, place, status);
        }

        real = !IsRedirected(path, place);
        return real || RealStat($"/{place}", status) == 0 ? 0 : Fail(Marshal.GetLastPInvokeError());
    }

    private static int ChangeAttributes(byte* path, bool followsLast, Action<DiskNode> change, ref bool real) =>
        !TryResolve(path, followsLast, ref real, out string place) ? -1
            : MachineFiles.Node(Caller!.Machine, place) is { } node ? ChangeAttributes(node, place, change)
            : Fail(MissingPathError(place));

    private static int ChangeAttributes(nint descriptor, Action<DiskNode> change, ref bool real)
    {
        real = Caller is null;
        return real ? 0
            : Caller!.Descriptors.File(descriptor) is { } file && NodeOf(file) is { } node ? ChangeAttributes(node, file.Path, change)
            : Fail(ErrorNumber.ReadOnlyFileSystem);
    }

    private static int ChangeAttributes(DiskNode node, string place, Action<DiskNode> change)
    {
        if (IsReadOnly(place))
        {
            return Fail(ErrorNumber.ReadOnlyFileSystem);
        }

        change(node);
        node.ChangedAt = Caller!.Machine.Clock.WallTime;
        Notify(place, FileChanges.Attributes | (node is DiskDirectory ? FileChanges.IsFolder : FileChanges.None));
        return 0;
    }

    private static DiskNode? NodeOf(HostedFile file) => file.Inode ?? MachineFiles.Node(Caller!.Machine, file.Path);

    private static void SetTimes(DiskNode node, TimeSpecification* times)
    {
        (node.AccessedAt, node.WrittenAt) = (TimeOf(times[0]), TimeOf(times[1]));

        static DateTimeOffset TimeOf(TimeSpecification time) =>
            DateTimeOffset.FromUnixTimeSeconds(time.Seconds).AddTicks(time.Nanoseconds / NanosecondsPerTick);
    }

    private static void Initialize(DiskNode? node, int mode)
    {
        Touch(node);
        node?.AccessedAt = node.WrittenAt;
        node?.Mode = mode & ModeBits & ~Umask;
    }

    private static void Touch(DiskNode? node) => node?.WrittenAt = node.ChangedAt = Caller!.Machine.Clock.WallTime;

    private static int FillStatus(DiskNode? node, string place, FileStatus* status)
    {
        const int FolderType = 0x4000, FileType = 0x8000, LinkType = 0xA000;
        var file = node as DiskInode;
        *status = new FileStatus
        {
            Mode = file is null ? FolderType | (node?.Mode ?? (AllPermissions & ~Umask))
                : file.LinkTarget is null ? FileType | (file.Mode ?? (AllPermissions & ~Umask & ~ExecutePermissions))
                : LinkType | AllPermissions,
            Uid = RealUser(),
            Size = file?.LinkTarget is { } target ? Encoding.UTF8.GetByteCount(target) : file?.Visible.Length ?? 0,
            Dev = Caller!.Machine.Index,

            // The disk numbers only files. The framework compares the numbers of two folders before it moves one.
            Ino = file?.Id ?? (long)(StableHash.Of(place) >> 1),
        };
        (status->ATime, status->ATimeNsec) = Split(node?.AccessedAt);
        (status->MTime, status->MTimeNsec) = Split(node?.WrittenAt);
        (status->CTime, status->CTimeNsec) = Split(node?.ChangedAt);
        return 0;

        static (long, long) Split(DateTimeOffset? known)
        {
            DateTimeOffset time = known ?? Caller!.Machine.World.Options.Start;
            return (time.ToUnixTimeSeconds(), time.UtcTicks % TimeSpan.TicksPerSecond * NanosecondsPerTick);
        }
    }

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Stat", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int RealStat(string path, FileStatus* status);
}
