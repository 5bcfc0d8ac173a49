using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Libraries;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>The functions of the C library that query or change names in the file system.</summary>
internal static unsafe class LibcNames
{
    private const int BlockBytes = 4096;

    public static NativeFunction[] Functions =>
    [
        new("rename", "ss", static (a, ref real) => FileNameHandlers.Rename(a.Bytes(0), a.Bytes(1), ref real)),
        new("renameat", "dsds", static (a, ref real) => FileNameHandlers.Rename(a.Bytes(1), a.Bytes(3), ref real)),
        new("renameat2", "dsdsi", RenameWithFlags),
        new("link", "ss", static (a, ref real) => FileNameHandlers.Link(a.Bytes(0), a.Bytes(1), ref real)),
        new("symlink", "ps", static (a, ref real) => FileNameHandlers.SymLink(a.Bytes(0), a.Bytes(1), ref real)),
        new("unlink", "s", static (a, ref real) => Remove(a, isFolder: false, ref real)),
        new("unlinkat", "dsi", static (a, ref real) => Remove(a.From(1), isFolder: a.Int(2) != 0, ref real)),
        new("rmdir", "s", static (a, ref real) => Remove(a, isFolder: true, ref real)),
        new("remove", "s", static (a, ref real) => Remove(a, Directory.Exists(a.Text(0)), ref real)),
        new("mkdir", "si", MakeFolder),
        new("mkdirat", "dsi", static (a, ref real) => MakeFolder(a.From(1), ref real)),
        new("chmod", "si", static (a, ref real) => FileAttributeHandlers.ChMod(a.Bytes(0), a.Int(1), ref real)),
        new("access", "si", static (a, ref real) => FileAttributeHandlers.Access(a.Bytes(0), a.Int(1), ref real)),
        new("chdir", "s", static (a, ref real) => FolderHandlers.ChDir(a.Bytes(0), ref real)),
        new("getcwd", "ll", static (a, ref _) => ReturnText(Environment.CurrentDirectory, a.Bytes(0), a.Count(1))),
        new("realpath", "sl", ResolvePath),
        new("readlink", "spl", static (a, ref real) => FileNameHandlers.ReadLink(a.Bytes(0), a.Bytes(1), a.Count(2), ref real)),
        new("stat stat64", "sp", static (a, ref real) => Describe(a, isPath: true, ref real)),
        new("lstat lstat64", "sp", static (a, ref real) => Describe(a, isPath: true, ref real, followsLink: false)),
        new("fstat fstat64", "fp", static (a, ref real) => Describe(a, isPath: false, ref real)),
        new("statvfs statvfs64", "sp", static (a, ref _) => Path.Exists(a.Text(0)) ? DescribeDisk(a) : Errno.Fail(ErrorNumber.NoSuchFile)),
        new("fstatvfs fstatvfs64", "fp", static (a, ref _) => DescribeDisk(a)),
        new("truncate truncate64", "sl", Truncate),

        // Before version 2.33, glibc exported only these, whose first parameter is the version of the structure.
        new("__xstat __xstat64", "isp", static (a, ref real) => Describe(a.From(1), isPath: true, ref real)),
        new("__lxstat __lxstat64", "isp", static (a, ref real) => Describe(a.From(1), isPath: true, ref real, followsLink: false)),
        new("__fxstat __fxstat64", "ifp", static (a, ref real) => Describe(a.From(1), isPath: false, ref real)),
    ];

    private static int Remove(NativeArguments a, bool isFolder, ref bool real) => isFolder ? FolderHandlers.RmDir(a.Bytes(0), ref real)
        : Directory.Exists(a.Text(0)) ? Errno.Fail(ErrorNumber.IsDirectory)
        : FileNameHandlers.Unlink(a.Bytes(0), ref real);

    private static long MakeFolder(NativeArguments a, ref bool real) =>
        Directory.Exists(Path.GetDirectoryName(a.Text(0).TrimEnd('/')) ?? "/") ? FileNameHandlers.MkDir(a.Bytes(0), a.Int(1), ref real)
            : Errno.Fail(ErrorNumber.NoSuchFile);

    // File systems need not support the other flags, and then report this error.
    private static long RenameWithFlags(NativeArguments a, ref bool real)
    {
        const int NoReplace = 1;
        return a.Int(4) is not (0 or NoReplace) ? Errno.Fail(ErrorNumber.InvalidArgument)
            : a.Int(4) == NoReplace && Path.Exists(a.Text(3)) ? Errno.Fail(ErrorNumber.FileExists)
            : FileNameHandlers.Rename(a.Bytes(1), a.Bytes(3), ref real);
    }

    private static long Truncate(NativeArguments a, ref bool real)
    {
        int descriptor = a[1] < 0 ? Errno.Fail(ErrorNumber.InvalidArgument)
            : LibcFiles.OpenFile(a.Bytes(0), PalOpen.WriteOnly, 0, ref real);
        if (descriptor < 0 || real)
        {
            return descriptor;
        }

        int result = FileHandlers.FTruncate(descriptor, a[1], ref real);
        return FileHandlers.Close(descriptor, ref real) | result;
    }

    /// <summary>Fills a <c>struct statvfs</c>. It always describes the simulated disk, which receives all writes.</summary>
    private static int DescribeDisk(NativeArguments a)
    {
        const long Inodes = 1 << 20, NameLengthMax = 255;
        DiskImage image = Caller.Process!.Machine.Disk.Image;
        long blocks = image.CapacityBytes / BlockBytes;
        long free = image.BytesFree / BlockBytes;
        long[] fields = [BlockBytes, BlockBytes, blocks, free, free, Inodes, Inodes, Inodes, 0, 0, NameLengthMax];
        fields.CopyTo(new Span<long>(a.Bytes(1), fields.Length));
        return 0;
    }

    private static long ResolvePath(NativeArguments a, ref bool real)
    {
        const int PathBytesMax = 4096;
        return CallerPaths.Simulated(a.Bytes(0), ref real) is { } place ? ReturnText($"/{place}", a.Bytes(1), PathBytesMax) : 0;
    }

    /// <summary>Without a buffer, allocates one that the program must free.</summary>
    private static long ReturnText(string text, byte* buffer, int room)
    {
        if (buffer is null)
        {
            return Marshal.StringToCoTaskMemUTF8(text);
        }

        if (System.Text.Encoding.UTF8.GetByteCount(text) >= room)
        {
            Errno.Fail(ErrorNumber.OutOfRange);
            return 0;
        }

        CallBuffers.PutText(text, buffer, room);
        return (long)buffer;
    }

    /// <summary>Fills the <c>struct stat</c> of x64 or of Arm64.</summary>
    private static int Describe(NativeArguments a, bool isPath, ref bool real, bool followsLink = true)
    {
        FileStatus s = default;
        int result = isPath ? FileAttributeHandlers.StatPath(a.Bytes(0), followsLink, &s, ref real)
            : FileAttributeHandlers.FStat(a.Int(0), &s, ref real);
        if (result != 0 || real)
        {
            return result;
        }

        const long Links = 1;
        long blocks = (s.Size + BlockBytes - 1) / BlockBytes * (BlockBytes / LibcFiles.SectorBytes);
        long[] times = [s.ATime, s.ATimeNsec, s.MTime, s.MTimeNsec, s.CTime, s.CTimeNsec];
        long[] fields = RuntimeInformation.ProcessArchitecture == Architecture.X64
            ? [s.Dev, s.Ino, Links, Pair(s.Mode, s.Uid), s.Gid, s.RDev, s.Size, BlockBytes, blocks, .. times, 0, 0, 0]
            : [s.Dev, s.Ino, Pair(s.Mode, Links), Pair(s.Uid, s.Gid), s.RDev, 0, s.Size, BlockBytes, blocks, .. times, 0];
        fields.CopyTo(new Span<long>(a.Bytes(1), fields.Length));
        return 0;

        static long Pair(long low, long high) => low | (high << 32);
    }
}
