using System.Runtime.InteropServices;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that describe files.</summary>
internal static class FileStatusCalls
{
    private const int Here = NativeFiles.WorkingFolder;
    private const long Device = 1, BlockBytes = 4096, SectorBytes = 512;

    public static void Register(CallTable table)
    {
        table.Add("stat", static call => Describe(call, NativeFiles.At(call, Here, call.A), call.B));
        table.Add("lstat", static call => Describe(call, NativeFiles.At(call, Here, call.A, NativeFiles.NoFollow), call.B));
        table.Add("fstat", static call => Describe(call, NativeFiles.Of(call, call.A), call.B));
        table.Add("newfstatat", static call => Describe(call, NativeFiles.At(call, call.A, call.B, call.D), call.C));
        table.Add("statx", static call => Describe(call, NativeFiles.At(call, call.A, call.B, call.C), call.E, isExtended: true));
        table.Add("statfs", static call => DescribeDisk(call, NativeFiles.At(call, Here, call.A)));
        table.Add("fstatfs", static call => DescribeDisk(call, NativeFiles.Of(call, call.A)));
        table.Add("access", static call => CheckAccess(call, NativeFiles.At(call, Here, call.A), (int)call.B));
        table.Add("faccessat", static call => CheckAccess(call, NativeFiles.At(call, call.A, call.B), (int)call.C));
        table.Add("faccessat2", static call => CheckAccess(call, NativeFiles.At(call, call.A, call.B, call.D), (int)call.C));
    }

    /// <summary>Returns an errno, or 0 if the target exists.</summary>
    public static int Find(SystemCall call, Target target, out NodeStatus status)
    {
        NodeStatus? found = target.Error == 0 ? NativeFiles.Of(call.Program).StatusOf(target) : null;
        status = found.GetValueOrDefault();
        return target.Error != 0 ? target.Error : found is null ? ErrorNumber.NoSuchFile : 0;
    }

    private static long Describe(SystemCall call, Target target, long address, bool isExtended = false)
    {
        const long BasicFields = 0x7FF;
        if (Find(call, target, out NodeStatus status) is var error and not 0)
        {
            return -error;
        }

        if (target.File is null && call.Program.Shared.Faults.FailsStat(call.Program.Machine, target.Place))
        {
            return -ErrorNumber.InputOutput;
        }

        // MariaDB takes its log for persistent memory, and never flushes it, if it is on the same device as /dev/shm.
        long device = MachineFiles.IsWithin(target.Place, MemoryFiles.Folder) ? Device + 1 : Device;
        (int user, int group) = status.Owner ?? call.Process.Credentials.Owner;
        long length = status.Type == NodeStatus.Folder ? BlockBytes : status.Length;
        long sectors = (length + BlockBytes - 1) / BlockBytes * (BlockBytes / SectorBytes);
        (long accessed, long accessedPart) = Split(status.AccessedAt);
        (long written, long writtenPart) = Split(status.WrittenAt);
        (long changed, long changedPart) = Split(status.ChangedAt);
        ReadOnlySpan<long> fields = isExtended
            ? [
                Pair(BasicFields, BlockBytes), 0, Pair(status.Links, user), Pair((uint)group, status.Mode), status.Number, length,
                sectors, 0, accessed, accessedPart, 0, 0, changed, changedPart, written, writtenPart,
                Pair(status.DeviceNumber >> 8, (byte)status.DeviceNumber), Pair(0, device), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
            ]
            : [
                device, status.Number, status.Links, Pair(status.Mode, user), (uint)group, status.DeviceNumber, length, BlockBytes,
                sectors, accessed, accessedPart, written, writtenPart, changed, changedPart, 0, 0, 0,
            ];
        call.Thread.Write(address, MemoryMarshal.AsBytes(fields));
        return 0;

        static long Pair(long low, long high) => low | (high << 32);

        (long, long) Split(DateTimeOffset? known)
        {
            DateTimeOffset time = known ?? call.Program.Machine.World.Options.Start;
            return (time.ToUnixTimeSeconds(), time.UtcTicks % TimeSpan.TicksPerSecond * TimeSpan.NanosecondsPerTick);
        }
    }

    private static long DescribeDisk(SystemCall call, Target target)
    {
        const long Ext4 = 0xEF53, Inodes = 1 << 20, NameBytesMax = 255, HasFlags = 0x20;
        if (Find(call, target, out _) is var error and not 0)
        {
            return -error;
        }

        DiskImage image = call.Program.Machine.Disk.Image;
        long total = image.CapacityBytes / BlockBytes, free = image.BytesFree / BlockBytes;
        ReadOnlySpan<long> fields =
            [Ext4, BlockBytes, total, free, free, Inodes, Inodes, 0, NameBytesMax, BlockBytes, HasFlags, 0, 0, 0, 0];
        call.Thread.Write(call.B, MemoryMarshal.AsBytes(fields));
        return 0;
    }

    private static long CheckAccess(SystemCall call, Target target, int mode)
    {
        const int Executes = 1, Writes = 2, All = 7, Executable = 0b001_001_001;
        NativeFiles files = NativeFiles.Of(call.Program);
        return -((mode & ~All) != 0 ? ErrorNumber.InvalidArgument
            : Find(call, target, out NodeStatus status) is var error and not 0 ? error
            : (mode & Executes) != 0 && status.Type != NodeStatus.Folder && (status.Mode & Executable) == 0 ? ErrorNumber.AccessDenied
            : (mode & Writes) != 0 && (call.Program.Files.IsReadOnly(target.Place)
                || (status is { Mode: NodeStatus.Regular | SystemFiles.ReadOnly, Owner: null } && files.NodeOf(target) is null))
                ? ErrorNumber.ReadOnlyFileSystem
            : 0);
    }
}
