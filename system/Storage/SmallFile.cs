using SimGraph.Runtime.Disk;

namespace SimGraph.Storage;

/// <summary>A file that is read in full and replaced atomically: after a crash it holds either its old or its new content.</summary>
public static class SmallFile
{
    private const string NewSuffix = ".new";

    /// <summary>Returns the content, truncated to one byte more than the limit; null if the file does not exist.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<ReadOnlyMemory<byte>?> ReadAsync(IDisk disk, string path, int bytesMax, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(disk);
        if (!await disk.ExistsAsync(path, cancellationToken))
        {
            return null;
        }

        byte[] content = new byte[bytesMax + 1];
        await using IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        int length = await file.ReadAsync(0, content, cancellationToken);
        return content.AsMemory(0, length);
    }

    /// <summary>
    /// Replaces the content durably, or creates the file. Its folder must exist, and calls for one file must not overlap.
    /// </summary>
    /// <exception cref="DiskException">The disk failed; the file holds the old or the new content.</exception>
    public static async Task ReplaceAsync(IDisk disk, string path, ReadOnlyMemory<byte> content, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(disk);
        string newPath = path + NewSuffix;
        await disk.DeleteAsync(newPath, cancellationToken);
        await using (IFile file = await disk.OpenAsync(newPath, FileOpenMode.CreateNew, cancellationToken))
        {
            await file.WriteDurablyAsync(0, content, cancellationToken);
        }

        await disk.RenameAsync(newPath, path, cancellationToken);
        await disk.FlushDirectoryAsync(DiskPath.DirectoryOf(path), cancellationToken);
    }
}
