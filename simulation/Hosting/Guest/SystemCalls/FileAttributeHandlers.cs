using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Guest.SystemCalls;

/// <summary>Modes, times and sizes.</summary>
internal static unsafe partial class FileAttributeHandlers
{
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
        if (Caller.Process?.Descriptors.Socket(descriptor) is { } socket)
        {
            int type = socket is UnixSocket { IsPipe: true } ? PipeType : SocketType;
            *status = new FileStatus { Mode = type | FileModes.OwnerPermissions, Uid = UnixSocketHandlers.RealUser(), Ino = descriptor };
            return 0;
        }

        return CallerFiles.Find(descriptor, ref real) is { } file ? FillStatus(Caller.Process!.Files.NodeOf(file), file.Path, status) : 0;
    }

    public static int Stat(byte* path, FileStatus* status, ref bool real) => StatPath(path, followsLast: true, status, ref real);

    public static int LStat(byte* path, FileStatus* status, ref bool real) => StatPath(path, followsLast: false, status, ref real);

    public static int Access(byte* path, int mode, ref bool real)
    {
        if (CallerPaths.TryResolve(path, followsLast: true, ref real, out string place) && CallerPaths.IsDeletedCopy(place))
        {
            return Errno.Fail(ErrorNumber.NoSuchFile);
        }

        _ = CallerPaths.Simulated(path, ref real);
        return 0;
    }

    public static int ChMod(byte* path, int mode, ref bool real) =>
        ChangeAttributes(path, followsLast: true, node => node.Mode = mode & FileModes.ModeBits, ref real);

    public static int FChMod(nint descriptor, int mode, ref bool real) =>
        ChangeAttributes(descriptor, node => node.Mode = mode & FileModes.ModeBits, ref real);

    public static int UTimensat(byte* path, TimeSpecification* times, ref bool real) =>
        ChangeAttributes(path, followsLast: false, node => SetTimes(node, times), ref real);

    public static int FUTimens(nint descriptor, TimeSpecification* times, ref bool real) =>
        ChangeAttributes(descriptor, node => SetTimes(node, times), ref real);

    /// <summary>Every path is on the machine's one disk.</summary>
    public static int GetSpaceInfoForMountPoint(byte* path, SpaceInformation* space, ref bool real)
    {
        if (!CallerPaths.TryResolve(path, followsLast: true, ref real, out string place))
        {
            return -1;
        }

        DiskImage image = Caller.Process!.Machine.Disk.Image;
        *space = new SpaceInformation { Available = image.BytesFree, Free = image.BytesFree, Total = image.CapacityBytes };
        return CallerPaths.Exists(place) ? 0 : Errno.Fail(ErrorNumber.NoSuchFile);
    }

    internal static int StatPath(byte* path, bool followsLast, FileStatus* status, ref bool real)
    {
        if (!CallerPaths.TryResolve(path, followsLast, ref real, out string place))
        {
            return -1;
        }

        if (MachineFiles.Node(Caller.Process!.Machine, place) is { } node)
        {
            return Caller.Process.Shared.Faults.FailsStat(Caller.Process.Machine, place) ? Errno.Fail(ErrorNumber.InputOutput)
                : FillStatus(node, place, status);
        }

        if (CallerPaths.IsDeletedCopy(place))
        {
            return Errno.Fail(ErrorNumber.NoSuchFile);
        }

        real = !CallerPaths.IsRedirected(path, place);
        return real || RealStat($"/{place}", status) == 0 ? 0 : Errno.Fail(Marshal.GetLastPInvokeError());
    }

    private static int ChangeAttributes(byte* path, bool followsLast, Action<DiskNode> change, ref bool real) =>
        !CallerPaths.TryResolve(path, followsLast, ref real, out string place) ? -1
            : CallerFiles.Run(FileOperation.Ends(
                Caller.Process!.Files.ChangeAttributes(MachineFiles.Node(Caller.Process.Machine, place), place, change)));

    private static int ChangeAttributes(nint descriptor, Action<DiskNode> change, ref bool real)
    {
        real = Caller.Process is null;
        return real ? 0
            : Caller.Process!.Descriptors.File(descriptor) is { } file && Caller.Process.Files.NodeOf(file) is { } node
                ? CallerFiles.Run(FileOperation.Ends(Caller.Process.Files.ChangeAttributes(node, file.Path, change)))
            : Errno.Fail(ErrorNumber.ReadOnlyFileSystem);
    }

    private static void SetTimes(DiskNode node, TimeSpecification* times)
    {
        (node.AccessedAt, node.WrittenAt) = (TimeOf(times[0]), TimeOf(times[1]));

        static DateTimeOffset TimeOf(TimeSpecification time) =>
            DateTimeOffset.FromUnixTimeSeconds(time.Seconds).AddTicks(time.Nanoseconds / TimeSpan.NanosecondsPerTick);
    }

    private static int FillStatus(DiskNode? node, string place, FileStatus* status)
    {
        NodeStatus known = FileOverlay.StatusOf(node, place);
        int device = Caller.Process!.Machine.Index;
        uint user = UnixSocketHandlers.RealUser();
        *status = new FileStatus { Mode = known.Mode, Uid = user, Size = known.Length, Dev = device, Ino = known.Number };
        (status->ATime, status->ATimeNsec) = Split(known.AccessedAt);
        (status->MTime, status->MTimeNsec) = Split(known.WrittenAt);
        (status->CTime, status->CTimeNsec) = Split(known.ChangedAt);
        return 0;

        static (long, long) Split(DateTimeOffset? known)
        {
            DateTimeOffset time = known ?? Caller.Process!.Machine.World.Options.Start;
            return (time.ToUnixTimeSeconds(), time.UtcTicks % TimeSpan.TicksPerSecond * TimeSpan.NanosecondsPerTick);
        }
    }

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Stat", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int RealStat(string path, FileStatus* status);
}
