namespace SimGraph.Runtime.Disk;

/// <summary>
/// The machine's files below one root. Paths are relative and '/'-separated, without '.' or '..' (see <see cref="DiskPath"/>). Durability
/// is explicit: a file's bytes and length are durable after <see cref="IFile.FlushAsync"/>, and a creation, deletion or rename is durable
/// after <see cref="FlushDirectoryAsync"/> on its folder. Until then, power loss may undo the change. Thread-safe.
/// </summary>
public interface IDisk
{
    /// <summary>Opens or creates a file.</summary>
    /// <exception cref="DiskException">The file is missing or already exists, or the device failed.</exception>
    ValueTask<IFile> OpenAsync(string path, FileOpenMode mode, CancellationToken cancellationToken);

    /// <summary>True if the file exists.</summary>
    ValueTask<bool> ExistsAsync(string path, CancellationToken cancellationToken);

    /// <summary>
    /// Renames atomically, replacing the target. Durable after flushing the target's folder, and the source's if it differs.
    /// </summary>
    ValueTask RenameAsync(string source, string target, CancellationToken cancellationToken);

    /// <summary>Deletes a file; succeeds if it does not exist.</summary>
    ValueTask DeleteAsync(string path, CancellationToken cancellationToken);

    /// <summary>Names (not paths) of the files of a folder, in ordinal order. Empty if the folder does not exist.</summary>
    ValueTask<IReadOnlyList<string>> ListAsync(string directory, CancellationToken cancellationToken);

    /// <summary>Creates a folder and its parents; succeeds if it exists. Durable when the call returns.</summary>
    ValueTask CreateDirectoryAsync(string directory, CancellationToken cancellationToken);

    /// <summary>Makes the directory entries of a folder durable.</summary>
    /// <exception cref="DiskException">The device failed; it is unknown which entries are durable.</exception>
    ValueTask FlushDirectoryAsync(string directory, CancellationToken cancellationToken);

    /// <summary>
    /// Takes an exclusive lock on a file, creating the file durably if needed. Fails immediately if the lock is taken. The lock is held
    /// until it is disposed or the process ends for any reason; the file remains. Do not use the file for anything else, because deleting
    /// or renaming it would admit a second owner.
    /// </summary>
    /// <remarks>
    /// The default implementation only opens the file and excludes no other owner. Override it if more than one process can reach the disk.
    /// A disk that wraps another must forward the call.
    /// </remarks>
    /// <returns>The lock; its disposal is idempotent.</returns>
    /// <exception cref="DiskException">
    /// <see cref="DiskError.InUse"/> if the file is locked or open, in this or another process. Otherwise the device failed, or its file
    /// system does not support locks.
    /// </exception>
    async ValueTask<IAsyncDisposable> LockAsync(string path, CancellationToken cancellationToken)
    {
        IFile file = await OpenAsync(path, FileOpenMode.OpenOrCreate, cancellationToken);
        try
        {
            await FlushDirectoryAsync(DiskPath.DirectoryOf(path), cancellationToken);
            return file;
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }
}
