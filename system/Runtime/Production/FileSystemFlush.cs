// On Unix, every flush calls the C library directly. .NET cannot open a handle to a folder, and RandomAccess.FlushToDisk does not report
// every error: it deliberately ignores EROFS, EINVAL and ENOTSUP, so bytes that the device dropped could count as durable. Here every
// error except EINTR is a failure. A folder opened read-only can be flushed, which makes created, renamed and deleted names durable.
//
// On macOS, fsync leaves the bytes in the device's cache. F_FULLFSYNC does not, but not every file system supports it.
//
// On Windows, FlushFileBuffers flushes files, and there is no equivalent for folders. NTFS journals its metadata, and flushing a file
// forces the journal up to that file's creation, so flushing a folder is a no-op there.

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Runtime.Production;

/// <summary>Makes files and directory entries durable.</summary>
internal static partial class FileSystemFlush
{
    private const int ErrorInterrupted = 4;
    private const int ErrorInvalid = 22;
    private const int ErrorNotForThisDevice = 25;
    private const int MacErrorNotSupported = 45;
    private const int MacFullSynchronize = 51;
    private const int OpenReadOnly = 0;

    // O_CLOEXEC: a child process must not inherit the descriptor.
    private static readonly int OpenFlags = OpenReadOnly | (OperatingSystem.IsMacOS() ? 0x1000000 : 0x80000);

    /// <summary>Blocks until the file's bytes and length are durable.</summary>
    /// <exception cref="IOException">Durability is unknown; <see cref="Exception.HResult"/> is the errno on Unix.</exception>
    internal static void OfFile(SafeFileHandle file)
    {
        if (OperatingSystem.IsWindows())
        {
            RandomAccess.FlushToDisk(file);
            return;
        }

        int error;
        while ((error = Synchronize(file)) != 0)
        {
            ThrowUnlessInterrupted("fsync", error);
        }
    }

    /// <summary>Blocks until the folder's entries are durable.</summary>
    /// <exception cref="IOException">
    /// The folder cannot be opened, or durability is unknown; <see cref="Exception.HResult"/> is the errno.
    /// </exception>
    internal static void OfDirectory(string fullPath)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        using SafeFileHandle directory = OpenDirectory(fullPath);
        OfFile(directory);
    }

    private static SafeFileHandle OpenDirectory(string fullPath)
    {
        while (true)
        {
            SafeFileHandle directory = Open(fullPath, OpenFlags);
            if (!directory.IsInvalid)
            {
                return directory;
            }

            int error = Marshal.GetLastPInvokeError();
            directory.Dispose();
            ThrowUnlessInterrupted("open", error);
        }
    }

    /// <summary>Returns the errno, or 0 on success.</summary>
    private static int Synchronize(SafeFileHandle file)
    {
        if (OperatingSystem.IsMacOS())
        {
            int error = Control(file, MacFullSynchronize) < 0 ? Marshal.GetLastPInvokeError() : 0;
            if (error is not (MacErrorNotSupported or ErrorNotForThisDevice or ErrorInvalid))
            {
                return error;
            }
        }

        return Fsync(file) < 0 ? Marshal.GetLastPInvokeError() : 0;
    }

    private static void ThrowUnlessInterrupted(string call, int error)
    {
        if (error != ErrorInterrupted)
        {
            throw new IOException($"{call} failed: {Marshal.GetPInvokeErrorMessage(error)} (errno {error})", error);
        }
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial SafeFileHandle Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int Fsync(SafeFileHandle file);

    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static partial int Control(SafeFileHandle file, int command);
}
