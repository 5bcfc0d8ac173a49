using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

/// <summary>Queries the real file system through the C library, which is safe on the thread of a hosted program too.</summary>
internal static unsafe partial class RealFiles
{
    public static bool IsReadable(string path) => Access(path, 4) == 0;

    /// <summary>Keeps only whether a file is executable and whether it is private, which rarely depend on the installation.</summary>
    public static int PermissionsOf(int mode) =>
        ((mode & 0b001_000_000) != 0 ? 0b111_101_101 : 0b110_100_100) & ((mode & 0b000_000_100) != 0 ? 0b111_111_111 : 0b111_000_000);

    /// <summary>Returns an invalid handle on failure. Unlike the framework, it takes no lock on the file.</summary>
    public static SafeFileHandle OpenForReading(string path) => new(Open(path, OpenFlags.CloseOnExecute), ownsHandle: true);

    /// <summary>Returns null if the path does not exist, or cannot be reached.</summary>
    public static Status? StatusOf(string path, bool followsLink)
    {
        const int WorkingFolder = -100, NoFollow = 0x100, BasicFields = 0x7FF;
        Status status = default;
        return Stat(WorkingFolder, path, followsLink ? 0 : NoFollow, BasicFields, &status) == 0 ? status : null;
    }

    /// <summary>Returns null if the file cannot be read.</summary>
    public static SparseBytes? Read(string path)
    {
        const int BlockBytes = 4 * SparseBytes.PageBytes;
        int file = Open(path, OpenFlags.CloseOnExecute);
        if (file < 0)
        {
            return null;
        }

        var content = new SparseBytes();
        byte* block = stackalloc byte[BlockBytes];
        nint count;
        while ((count = Read(file, block, BlockBytes)) > 0)
        {
            content.Write(content.Length, new ReadOnlySpan<byte>(block, (int)count));
        }

        _ = Close(file);
        return count == 0 ? content : null;
    }

    /// <summary>The target of a symbolic link; null for anything else.</summary>
    public static string? LinkAt(string path)
    {
        const int PathBytesMax = 4096;
        byte* target = stackalloc byte[PathBytesMax];
        return ReadLink(path, target, PathBytesMax) is var count and >= 0 ? Marshal.PtrToStringUTF8((nint)target, (int)count) : null;
    }

    /// <summary>The names in a folder, in any order; none if it cannot be read.</summary>
    public static List<string> Names(string path)
    {
        const int NameOffset = 19;
        List<string> names = [];
        nint folder = OpenFolder(path);
        if (folder == 0)
        {
            return names;
        }

        for (nint entry; (entry = ReadFolder(folder)) != 0;)
        {
            names.Add(Marshal.PtrToStringUTF8(entry + NameOffset)!);
        }

        _ = CloseFolder(folder);
        return names.FindAll(static name => name is not ("." or ".."));
    }

    [LibraryImport("libc", EntryPoint = "read")]
    private static partial nint Read(int file, byte* buffer, nint count);

    [LibraryImport("libc", EntryPoint = "close")]
    private static partial int Close(int file);

    [LibraryImport("libc", EntryPoint = "readlink", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint ReadLink(string path, byte* buffer, nint count);

    [LibraryImport("libc", EntryPoint = "opendir", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint OpenFolder(string path);

    [LibraryImport("libc", EntryPoint = "readdir")]
    private static partial nint ReadFolder(nint folder);

    [LibraryImport("libc", EntryPoint = "closedir")]
    private static partial int CloseFolder(nint folder);

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Stat(int folder, string path, int flags, int fields, Status* status);

    /// <summary>Parts of a <c>statx</c> structure.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    internal readonly record struct Status(
        [field: FieldOffset(20)] uint User,
        [field: FieldOffset(28)] ushort Mode,
        [field: FieldOffset(32)] long Inode,
        [field: FieldOffset(40)] long Length,
        [field: FieldOffset(96)] long ChangedSeconds,
        [field: FieldOffset(104)] uint ChangedNanoseconds,
        [field: FieldOffset(136)] long Device)
    {
        public int Type => Mode & NodeStatus.TypeBits;

        public int Permissions => PermissionsOf(Mode);
    }
}
