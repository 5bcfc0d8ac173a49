using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Probes;

namespace SimGraph.Replication.Folder;

/// <summary>Makes sure that one process at a time uses a folder.</summary>
internal static class FolderLock
{
    /// <summary>
    /// Name of the lock file. It is never deleted, because a process that deleted it could take the lock from another process.
    /// </summary>
    public const string FileName = "lock";

    /// <summary>
    /// Creates the folder if need be, and locks it. Disposal releases the lock, and so does the end of the process, however it ends.
    /// </summary>
    /// <exception cref="DataFolderException">The folder is in use.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<IAsyncDisposable> TakeAsync(IDisk disk, string folder, CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("the lock of a folder", cancellationToken);
        await disk.CreateDirectoryAsync(folder, cancellationToken);
        try
        {
            return await disk.LockAsync(DiskPath.Join(folder, FileName), cancellationToken);
        }
        catch (DiskException exception) when (exception.Error == DiskError.InUse)
        {
            string what = folder.Length == 0 ? "the folder" : $"the folder '{folder}'";
            throw new DataFolderException(
                $"{what} is in use by another process: stop that process first, or use another folder", exception);
        }
    }
}
