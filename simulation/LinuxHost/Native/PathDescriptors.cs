using System.Collections.Frozen;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native;

/// <summary>A descriptor that is opened with O_PATH only names a file. To the calls that use the file itself, it is not open.</summary>
internal static class PathDescriptors
{
    private const int AnonymousMapping = 0x20;

    private static readonly FrozenSet<long> UsingCalls = (
        "read readv pread64 preadv preadv2 write writev pwrite64 pwritev pwritev2 lseek getdents64 ioctl flock fsync fdatasync syncfs "
        + "sync_file_range ftruncate fallocate fadvise64 readahead fchmod fchown fgetxattr fsetxattr flistxattr fremovexattr")
        .Split(' ').Select(static name => (long)CallNames.NumberOf(name)).ToFrozenSet();

    // F_DUPFD, F_GETFD, F_SETFD, F_GETFL and F_DUPFD_CLOEXEC.
    private static readonly int[] DescriptorCommands = [0, 1, 2, 3, 1030];

    private static readonly int Control = CallNames.NumberOf("fcntl");
    private static readonly int Map = CallNames.NumberOf("mmap");
    private static readonly int SetTimes = CallNames.NumberOf("utimensat");

    public static bool Refuses(SystemCall call)
    {
        if (call.Number == Map)
        {
            return (call.D & AnonymousMapping) == 0 && IsPathOnly(call, call.E);
        }

        bool usesFile = UsingCalls.Contains(call.Number)
            || (call.Number == Control && !DescriptorCommands.Contains((int)call.B))
            || (call.Number == SetTimes && call.B == 0);
        return usesFile && IsPathOnly(call, call.A);
    }

    private static bool IsPathOnly(SystemCall call, long descriptor) =>
        (call.Process.Descriptors.Get<SeekableFile>((int)descriptor)?.LibcFlags & OpenFlags.PathOnly) > 0;
}
