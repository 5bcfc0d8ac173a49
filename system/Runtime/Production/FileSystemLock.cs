// On Unix, .NET calls flock on a file opened with FileShare.None, but ignores every error except EWOULDBLOCK (such as a file system without
// locks), and DOTNET_SYSTEM_IO_DISABLEFILELOCKING disables the call. So flock is called again on the same descriptor: a lock already held
// is unaffected, and otherwise the lock is taken or the error is reported. The lock belongs to the open descriptor, so the kernel releases
// it when the process ends, and another descriptor in the same process cannot acquire it. On Windows the share mode is the lock.
// On NFS, the lock excludes other hosts only if the server and the mount support locks.

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Runtime.Production;

/// <summary>An exclusive lock on a file, held as long as its handle is open.</summary>
internal sealed partial class FileSystemLock(SafeFileHandle handle) : IAsyncDisposable
{
    private const int ErrorInterrupted = 4;
    private const int LockExclusive = 2;
    private const int LockWithoutWaiting = 4;

    /// <summary>Ensures that the handle, which is used only for locking, holds the lock.</summary>
    /// <exception cref="Disk.DiskException">Another owner holds the lock, or the file system does not support locks.</exception>
    internal void Take(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        while (Lock(handle, LockExclusive | LockWithoutWaiting) < 0)
        {
            int error = Marshal.GetLastPInvokeError();
            if (error != ErrorInterrupted)
            {
                var failure = new IOException($"{Marshal.GetPInvokeErrorMessage(error)} (errno {error})", error);
                throw FileSystemFailure.Translate(failure, path, "the file could not be locked");
            }
        }
    }

    internal void Release() => handle.Dispose();

    public ValueTask DisposeAsync()
    {
        Release();
        return ValueTask.CompletedTask;
    }

    [LibraryImport("libc", EntryPoint = "flock", SetLastError = true)]
    private static partial int Lock(SafeFileHandle descriptor, int operation);
}
