using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Hosting.Linux.Files;

/// <summary>Queries the real file system through the C library, which is safe on the thread of a hosted program too.</summary>
internal static partial class RealFiles
{
    public static bool Exists(string path) => Access(path, 0) == 0;

    public static bool IsReadable(string path) => Access(path, 4) == 0;

    /// <summary>Returns an invalid handle on failure. Unlike the framework, it takes no lock on the file.</summary>
    public static SafeFileHandle OpenForReading(string path) => new(Open(path, OpenFlags.CloseOnExecute), ownsHandle: true);

    /// <summary>Returns null if the path does not exist, or cannot be reached.</summary>
    public static Status? StatusOf(string path, bool followsLink)
    {
        const int WorkingFolder = -100, NoFollow = 0x100, BasicFields = 0x7FF;
        return Stat(WorkingFolder, path, followsLink ? 0 : NoFollow, BasicFields, out Status status) == 0 ? status : null;
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Stat(int folder, string path, int flags, int fields, out Status status);

    /// <summary>Parts of a <c>statx</c> structure.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    internal readonly record struct Status(
        [field: FieldOffset(28)] ushort Mode,
        [field: FieldOffset(32)] long Inode,
        [field: FieldOffset(40)] long Length,
        [field: FieldOffset(96)] long ChangedSeconds,
        [field: FieldOffset(104)] uint ChangedNanoseconds,
        [field: FieldOffset(136)] long Device)
    {
        public int Type => Mode & NodeStatus.TypeBits;

        /// <summary>Keeps only whether the file is executable and whether it is private, which rarely depend on the installation.</summary>
        public int Permissions => ((Mode & 0b001_000_000) != 0 ? 0b111_101_101 : 0b110_100_100)
            & ((Mode & 0b000_000_100) != 0 ? 0b111_111_111 : 0b111_000_000);
    }
}
