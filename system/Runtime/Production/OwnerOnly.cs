// Whatever the umask, other accounts get no access to the files and folders of a disk. Windows has no such modes: there, an entry inherits
// the permissions of its folder.

using Microsoft.Win32.SafeHandles;

namespace SimGraph.Runtime.Production;

/// <summary>Creates files and folders that only their owner can use, and closes existing folders to others.</summary>
internal static class OwnerOnly
{
    private const UnixFileMode FileMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode FolderMode = FileMode | UnixFileMode.UserExecute;
    private const UnixFileMode Others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.GroupExecute
        | UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;

    public static SafeFileHandle Open(string path, FileMode mode, FileShare share, FileOptions options)
    {
        if (OperatingSystem.IsWindows() || mode == System.IO.FileMode.Open)
        {
            return File.OpenHandle(path, mode, FileAccess.ReadWrite, share, options);
        }

        // Only a stream takes the mode of a new file. A later chmod would not stop an account that has opened the file meanwhile.
        return new FileStream(path, new FileStreamOptions
        {
            Mode = mode, Access = FileAccess.ReadWrite, Share = share, Options = options, BufferSize = 0, UnixCreateMode = FileMode,
        }).SafeFileHandle;
    }

    /// <summary>Creates a folder, or closes an existing one to others.</summary>
    public static void CreateFolder(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
            return;
        }

        Directory.CreateDirectory(path, FolderMode);
        Close(path);
    }

    /// <summary>
    /// Closes the folder of a lock file if the folder is dedicated to the program: it holds nothing else yet, or the lock is open to others
    /// because an earlier release has created it, and the files beside it. Any other folder may be shared, like <c>/var/backups</c>.
    /// </summary>
    public static void CloseFolderOf(string lockPath)
    {
        string folder = Path.GetDirectoryName(lockPath)!;
        if (!OperatingSystem.IsWindows()
            && ((File.GetUnixFileMode(lockPath) & Others) != 0 || Directory.GetFileSystemEntries(folder).Length == 1))
        {
            Close(folder);

            // A folder that cannot be closed still must not expose its old files.
            Array.ForEach(IsOpen(folder) && !IsSticky(folder) ? Directory.GetFiles(folder) : [], Close);
            Close(lockPath);
        }
    }

    private static bool IsOpen(string path) => !OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & Others) != 0;

    // The mark of a folder that many accounts share, like /tmp.
    private static bool IsSticky(string path) => !OperatingSystem.IsWindows() && File.GetUnixFileMode(path).HasFlag(UnixFileMode.StickyBit);

    private static void Close(string path)
    {
        try
        {
            if (!OperatingSystem.IsWindows() && IsOpen(path) && !IsSticky(path))
            {
                File.SetUnixFileMode(path, File.GetUnixFileMode(path) & ~Others);
            }
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            // The entry belongs to another account, like the root of a container's volume, or its file system has no modes.
        }
    }
}
