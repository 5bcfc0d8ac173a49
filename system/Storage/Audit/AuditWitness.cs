// A folder that was deleted with all its lines looks like that of a new log. So an empty file outside it shows that there were lines.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>The file beside the folder of a log that exists once a line is durable.</summary>
internal static class AuditWitness
{
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task WriteAsync(IDisk disk, string directory)
    {
        IFile file = await disk.OpenAsync(PathOf(directory), FileOpenMode.OpenOrCreate, Uninterrupted.Token);
        await file.DisposeAsync();
        await disk.FlushDirectoryAsync(DiskPath.DirectoryOf(directory), Uninterrupted.Token);
    }

    /// <summary>Returns null unless a chain is empty although it has had lines.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<AuditDefect?> FindLossAsync(IDisk disk, string directory, ulong next, CancellationToken cancellationToken)
    {
        string path = PathOf(directory);
        return next == AuditAnchor.Genesis.Sequence && await disk.ExistsAsync(path, cancellationToken)
            ? new AuditDefect(directory, 1, next, 0, $"all events are missing; restore them, or delete '{path}' to begin a new log")
            : null;
    }

    private static string PathOf(string directory) => $"{directory}.begun";
}
