using SimGraph.Hosting.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting;

/// <summary>A simulated file has only a last-write time, and a folder has no times.</summary>
internal static unsafe partial class SystemCalls
{
    /// <summary>A <c>timespec</c>.</summary>
    public struct TimeSpecification
    {
        public long Seconds;
        public long Nanoseconds;
    }

    public static int UTimensat(byte* path, TimeSpecification* times, ref bool real) => Changed(path, ref real) is not { } place ? 0
        : MachineFiles.Exists(Caller!.Machine, place) ? SetWriteTime(MachineFiles.Find(Caller.Machine, place), times[1])
        : Fail(MissingPathError(path));

    public static int FUTimens(nint descriptor, TimeSpecification* times, ref bool real)
    {
        real = Caller is null;
        return real ? 0
            : Caller!.Descriptors.File(descriptor) is { } file ? SetWriteTime(file.Inode, times[1])
            : Fail(ErrorNumber.ReadOnlyFileSystem);
    }

    private static int SetWriteTime(DiskInode? file, TimeSpecification time)
    {
        file?.WrittenAt = DateTimeOffset.FromUnixTimeSeconds(time.Seconds).AddTicks(time.Nanoseconds / NanosecondsPerTick);
        return 0;
    }

    private static void Touch(DiskInode? file) => file?.WrittenAt = Caller!.Machine.Clock.WallTime;
}
