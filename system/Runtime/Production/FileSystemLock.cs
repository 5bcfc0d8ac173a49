// On Unix .NET locks a file that it opens with FileShare.None by flock, but ignores every error except EWOULDBLOCK, such as that of a
// file system without locks, and DOTNET_SYSTEM_IO_DISABLEFILELOCKING turns it off. So flock is called once more on the same descriptor: a
// lock that is held stays as it is, and one that is not is taken or its error is reported. The lock belongs to the open descriptor: the
// kernel releases it when the process ends, and another descriptor of the same process does not get it. On Windows the share mode is the
// lock.

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Runtime.Production;

/// <summary>An exclusive lock on a file, held as long as its handle is open.</summary>
internal sealed partial class FileSystemLock(SafeFileHandle handle) : IAsyncDisposable
{
    private const int ErrorInterrupted = 4;
    private const int LockExclusive = 2;
    private const int LockWithoutWaiting = 4;

    /// <summary>Makes sure that the handle, which was opened for this alone, has the lock.</summary>
    /// <exception cref="Disk.DiskException">Another owner has it, or the file system has no locks.</exception>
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

    /// <summary>Releases the lock.</summary>
    internal void Release() => handle.Dispose();

    public ValueTask DisposeAsync()
    {
        Release();
        return ValueTask.CompletedTask;
    }

    [LibraryImport("libc", EntryPoint = "flock", SetLastError = true)]
    private static partial int Lock(SafeFileHandle descriptor, int operation);
}
