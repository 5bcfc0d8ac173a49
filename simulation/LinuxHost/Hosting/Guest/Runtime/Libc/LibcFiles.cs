// O_DIRECT requires multiples of 512 bytes, and makes nothing durable. Hints such as posix_fadvise have no effect, and fallocate neither
// reserves space nor punches holes.

using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Guest.Runtime.Files;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Posix;
using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>The functions of the C library that open or use a descriptor. They share the handlers of the framework's calls.</summary>
internal static unsafe class LibcFiles
{
    public const int Create = 0x40, Direct = 0x4000;
    public const int SectorBytes = 512;
    private const int Exclusive = 0x80, Truncate = 0x200, Append = 0x400, NonBlocking = 0x800, DataSync = 0x1000;
    private const int Folder = 0x10000, KeepsLink = 0x20000, CloseOnExecute = 0x80000, Unnamed = 0x400000;
    private const int NotATerminal = 25;

    public static NativeFunction[] Functions =>
    [
        new("open open64", "siI", Open),
        new("openat openat64", "dsiI", static (a, ref real) => Open(a.From(1), ref real)),
        new("creat creat64", "si", static (a, ref real) => OpenFile(a.Bytes(0), PalOpen.WriteOnly | Create | Truncate, a.Int(1), ref real)),
        new("close", "f", static (a, ref real) =>
            a.Int(0) is >= 0 and <= ProcessDescriptors.StandardError ? 0 : FileHandlers.Close(a.Int(0), ref real)),
        new("dup", "f", static (a, ref real) => FileTransferHandlers.Dup(a.Int(0), ref real)),
        new("read", "fpl", static (a, ref real) => FileTransferHandlers.Read(a.Int(0), a.Bytes(1), a.Count(2), ref real)),
        new("write", "fpl", static (a, ref real) => FileTransferHandlers.Write(a.Int(0), a.Bytes(1), a.Count(2), ref real)),
        new("pread pread64", "fpll", static (a, ref real) =>
            a[3] < 0 ? Invalid() : FileTransferHandlers.PRead(a.Int(0), a.Bytes(1), a.Count(2), a[3], ref real)),
        new("pwrite pwrite64", "fpll", static (a, ref real) =>
            a[3] < 0 ? Invalid() : FileTransferHandlers.PWrite(a.Int(0), a.Bytes(1), a.Count(2), a[3], ref real)),
        new("preadv preadv64", "fpil", static (a, ref real) =>
            a[3] < 0 ? Invalid() : FileTransferHandlers.PReadV(a.Int(0), (IOVector*)a[1], a.Int(2), a[3], ref real)),
        new("pwritev pwritev64", "fpil", static (a, ref real) =>
            a[3] < 0 ? Invalid() : FileTransferHandlers.PWriteV(a.Int(0), (IOVector*)a[1], a.Int(2), a[3], ref real)),
        new("lseek lseek64", "fli", static (a, ref real) => FileHandlers.LSeek(a.Int(0), a[1], a.Int(2), ref real)),
        new("fsync fdatasync", "f", static (a, ref real) => FileHandlers.FlushDescriptor(a.Int(0), ref real)),
        new("ftruncate ftruncate64", "fl", static (a, ref real) => FileHandlers.FTruncate(a.Int(0), a[1], ref real)),
        new("fallocate fallocate64", "fill", static (a, ref real) => Allocate(a.Int(0), a.Int(1), a[2], a[3], ref real)),
        new("posix_fallocate posix_fallocate64", "fll", static (a, ref real) =>
            Allocate(a.Int(0), 0, a[1], a[2], ref real) == 0 ? 0 : Caller.Error),
        new("flock", "fi", static (a, ref real) => Lock(a.Int(0), a.Int(1), ref real)),
        new("fcntl fcntl64", "fiL", Control),
        new("fchmod", "fi", static (a, ref real) => FileAttributeHandlers.FChMod(a.Int(0), a.Int(1), ref real)),
        new("isatty", "f", static (_, ref _) => Errno.Fail(NotATerminal) + 1),
        new("ioctl", "flL", QueryTerminal),
        new("mmap mmap64", "lliiil", Map),
        new("munmap", "ll", static (a, ref real) => MappingHandlers.MUnmap((nint)a[0], (ulong)a[1], ref real)),
        new("msync", "lli", SynchronizeView),
        new("setsockopt", "fiipi", static (a, ref real) =>
            SocketOptionHandlers.SetRawSockOpt(a.Int(0), a.Int(1), a.Int(2), a.Bytes(3), a.Int(4), ref real) == 0 ? 0 : Invalid()),
        new("getsockopt", "fiipp", static (a, ref real) =>
            SocketOptionHandlers.GetRawSockOpt(a.Int(0), a.Int(1), a.Int(2), a.Bytes(3), (int*)a[4], ref real) == 0 ? 0 : Invalid()),

        // Hints. Not even sync_file_range makes anything durable.
        new("posix_fadvise posix_fadvise64", "flli", static (a, ref real) => CallerFiles.Accepted(a.Int(0), ref real)),
        new("sync_file_range", "flli", static (a, ref real) => CallerFiles.Accepted(a.Int(0), ref real)),
        new("readahead", "fll", static (a, ref real) => CallerFiles.Accepted(a.Int(0), ref real)),
    ];

    public static int OpenFile(byte* path, int flags, int mode, ref bool real)
    {
        string text = Marshal.PtrToStringUTF8((nint)path)!;
        if ((flags & Folder) != 0 && !Directory.Exists(text))
        {
            return Errno.Fail(Path.Exists(text) ? ErrorNumber.NotDirectory : ErrorNumber.NoSuchFile);
        }

        if ((flags & Unnamed) != 0)
        {
            return OpenUnnamed(flags & ~(Unnamed | Folder), mode);
        }

        int converted = (flags & PalOpen.AccessMode) | ((flags & Create) != 0 ? PalOpen.Created : 0)
            | ((flags & Truncate) != 0 ? PalOpen.Truncated : 0)
            | ((flags & (Create | Exclusive)) == (Create | Exclusive) ? PalOpen.CreatedNew : 0)
            | ((flags & DataSync) != 0 ? PalOpen.Synchronous : 0)
            | ((flags & KeepsLink) != 0 ? PalOpen.NoFollow : 0);
        int descriptor = (int)FileHandlers.Open(path, converted, mode, ref real);
        Caller.Process!.Descriptors.File(descriptor)?.LibcFlags = flags & ~(Create | Exclusive | Truncate);
        return descriptor;
    }

    private static long Open(NativeArguments a, ref bool real) =>
        OpenFile(a.Bytes(0), ProgramOpenFlags.ToSimulator(a.Int(1)), a.Int(2), ref real);

    private static int Invalid() => Errno.Fail(ErrorNumber.InvalidArgument);

    private static int OpenUnnamed(int flags, int mode)
    {
        bool real = false;
        fixed (byte* path = Encoding.UTF8.GetBytes($"/{Caller.Process!.Files.UnnamedPlace()}\0"))
        {
            int descriptor = OpenFile(path, flags | Create, mode, ref real);
            _ = descriptor < 0 ? 0 : FileNameHandlers.Unlink(path, ref real);
            return descriptor;
        }
    }

    private static int Allocate(int descriptor, int mode, long offset, long length, ref bool real) =>
        CallerFiles.Find(descriptor, ref real) is { } open
            ? CallerFiles.Run(Caller.Process!.Files.Allocate(open, mode, offset, length)) : 0;

    private static int Lock(int descriptor, int operation, ref bool real)
    {
        const int WithoutWaiting = 4, RetryMilliseconds = 10;
        int result;
        while ((result = FileHandlers.FLock(descriptor, operation | WithoutWaiting, ref real)) != 0 && (operation & WithoutWaiting) == 0)
        {
            // The owner may be a process of another machine, whose steps do not wake this one.
            Caller.Threads.Wait(static () => false, RetryMilliseconds, "a file lock");
        }

        return result;
    }

    private static long Control(NativeArguments a, ref bool real)
    {
        const int GetDescriptorFlags = 1, SetDescriptorFlags = 2, GetFlags = 3, SetFlags = 4, GetLock = 5, SetLock = 6, WaitForLock = 7;
        const int Changeable = Append | NonBlocking | Direct, FirstUnknownCommand = 50, FirstLinuxCommand = 1024;
        const short Unlocked = 2;
        if (CallerFiles.Find(a.Int(0), ref real) is not { } open)
        {
            real = a.Int(1) is not (GetDescriptorFlags or SetDescriptorFlags) || !NativeCalls.IsSimulatedDescriptor(a.Int(0));
            return 0;
        }

        int flags = open.LibcFlags ?? ((!open.IsWritable ? 0 : open.IsReadable ? PalOpen.ReadWrite : PalOpen.WriteOnly) | CloseOnExecute);
        switch (a.Int(1))
        {
            case GetDescriptorFlags:
                return (flags & CloseOnExecute) != 0 ? 1 : 0;
            case SetDescriptorFlags:
                open.LibcFlags = (flags & ~CloseOnExecute) | ((a[2] & 1) != 0 ? CloseOnExecute : 0);
                return 0;
            case GetFlags:
                return ProgramOpenFlags.ToProgram(flags & ~CloseOnExecute);
            case SetFlags:
                open.LibcFlags = (flags & ~Changeable) | (ProgramOpenFlags.ToSimulator(a.Int(2)) & Changeable);
                return 0;
            case GetLock or SetLock or WaitForLock when a[2] == 0:
                return Errno.Fail(NativeCalls.BadAddress);

            // A record lock excludes only other processes, and a machine has just one.
            case GetLock:
                *(short*)a[2] = Unlocked;
                return 0;
            case SetLock or WaitForLock:
                return 0;

            // Programs try commands of macOS, such as F_FULLFSYNC.
            case >= FirstUnknownCommand and < FirstLinuxCommand:
                return Invalid();
            default:
                NativeCalls.RefuseLibc("fcntl", $"with the command {a.Int(1)}");
                return 0;
        }
    }

    private static long QueryTerminal(NativeArguments a, ref bool real)
    {
        const int GetAttributes = 0x5401, GetWindowSize = 0x5413;
        if (a.Int(1) is GetAttributes or GetWindowSize)
        {
            return Errno.Fail(NotATerminal);
        }

        NativeCalls.RefuseLibc("ioctl", $"with the request 0x{a.Int(1):X}");
        real = true;
        return 0;
    }

    private static long Map(NativeArguments a, ref bool real)
    {
        const int Sharing = 3, Fixed = 0x10, Anonymous = 0x20;
        if ((a.Int(3) & Anonymous) != 0 || CallerFiles.Find(a.Int(4), ref real) is null)
        {
            real = true;
            return 0;
        }

        if ((a.Int(3) & Fixed) != 0)
        {
            UnsupportedCalls.EndRun("libc!mmap", " with MAP_FIXED");
        }

        return a[1] <= 0 || a[5] % Environment.SystemPageSize != 0 ? Invalid()
            : MappingHandlers.MMap(0, (ulong)a[1], a.Int(2), a.Int(3) & Sharing, a.Int(4), a[5], ref real) is var view and not 0 ? view
            : -1;
    }

    // Without MS_SYNC, Linux flushes nothing.
    private static long SynchronizeView(NativeArguments a, ref bool real)
    {
        const int Waits = 4, FrameworkWaits = 2;
        return (a.Int(2) & Waits) == 0 ? 0 : MappingHandlers.MSync((nint)a[0], (ulong)a[1], FrameworkWaits, ref real);
    }
}
