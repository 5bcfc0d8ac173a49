using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Modes, times and sizes.</summary>
internal static unsafe class FileAttributeHandlers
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
            *status = new FileStatus { Mode = type | FileModes.OwnerPermissions, Uid = ProgramUser.Id, Ino = descriptor };
            return 0;
        }

        if (Caller.Process is { } process && process.Descriptors.Real.TryGetValue(descriptor, out var open))
        {
            return FillStatus(StatusOf(open.Status, open.Place), status);
        }

        return CallerFiles.Find(descriptor, ref real) is { } file
            ? FillStatus(FileOverlay.StatusOf(Caller.Process!.Files.NodeOf(file), file.Path), status) : 0;
    }

    public static int Stat(byte* path, FileStatus* status, ref bool real) => StatPath(path, followsLast: true, status, ref real);

    public static int LStat(byte* path, FileStatus* status, ref bool real) => StatPath(path, followsLast: false, status, ref real);

    public static int Access(byte* path, int mode, ref bool real)
    {
        const int Executes = 1;
        if (!CallerPaths.TryResolve(path, followsLast: true, ref real, out string place))
        {
            return -1;
        }

        if (CallerPaths.FindReal(place, followsLink: true) is not { } file)
        {
            return MachineFiles.Exists(Caller.Process!.Machine, place) ? 0 : Errno.Fail(ErrorNumber.NoSuchFile);
        }

        return (mode & Executes) == 0 || (file.Status.Mode & FileModes.ExecutePermissions) != 0 ? 0 : Errno.Fail(ErrorNumber.AccessDenied);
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

        HostedProcess process = Caller.Process!;
        if (MachineFiles.Node(process.Machine, place) is { } node)
        {
            // The program's own folder is as reliable as its real files.
            bool isMounted = process.Command.Mounts.Find(place)?.Place == place;
            return !isMounted && process.Shared.Faults.FailsStat(process.Machine, place) ? Errno.Fail(ErrorNumber.InputOutput)
                : FillStatus(FileOverlay.StatusOf(node, place), status);
        }

        return CallerPaths.FindReal(place, followsLast) is { } file ? FillStatus(StatusOf(file.Status, place), status)
            : Errno.Fail(ErrorNumber.NoSuchFile);
    }

    // Times, owners and numbers differ in each clone, and a web server sends the times to its clients.
    private static NodeStatus StatusOf(RealFiles.Status real, string place) => FileOverlay.StatusOf(node: null, place) with
    {
        Mode = real.Type | real.Permissions,
        Length = real.Type == NodeStatus.Folder ? 0 : real.Length,
        AccessedAt = LowerFiles.Installed,
        WrittenAt = LowerFiles.Installed,
        ChangedAt = LowerFiles.Installed,
    };

    private static int ChangeAttributes(byte* path, bool followsLast, Action<DiskNode> change, ref bool real) =>
        !CallerPaths.TryResolve(path, followsLast, ref real, out string place) ? -1
            : CallerFiles.Run(FileOperation.Ends(
                Caller.Process!.Files.ChangeAttributes(MachineFiles.Node(Caller.Process.Machine, place), place, change)));

    private static int ChangeAttributes(nint descriptor, Action<DiskNode> change, ref bool real)
    {
        if (Caller.Process is { } process && process.Descriptors.Real.TryGetValue(descriptor, out var open))
        {
            return CallerFiles.Run(FileOperation.Ends(process.Files.ChangeAttributes(node: null, open.Place, change)));
        }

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

    private static int FillStatus(NodeStatus known, FileStatus* status)
    {
        *status = FileStatus.Of(known, Caller.Process!.Machine.Index, Caller.Process.Machine.World.Options.Start);
        return 0;
    }
}
