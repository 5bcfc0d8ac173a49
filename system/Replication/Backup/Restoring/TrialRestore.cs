using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.Backup.Restoring;

/// <summary>Restores a backup to its end with the code of a real restore, and discards the result.</summary>
internal static class TrialRestore
{
    /// <summary>Deletes all files in the folder of the tree, before the restore and after it has succeeded.</summary>
    /// <exception cref="BackupException">The backup cannot be restored.</exception>
    /// <exception cref="DiskException">A disk failed.</exception>
    public static async Task<RestoredState> RunAsync(
        IPlatform platform, BackupReader reader, StateMachineOptions options, CancellationToken cancellationToken)
    {
        string folder = options.Tree.Folder;
        await ClearAsync(platform.Disk, folder, cancellationToken);
        var scope = new TaskScope(platform.Tasks, "trial-restore");
        RestoredState restored;
        try
        {
            restored = await BackupRestore.RestoreStateAsync(
                platform, scope, reader, options, reader.Manifest.End.Index, cancellationToken);
        }
        catch (LsmException exception)
        {
            throw new BackupException($"the test restore could not use its temporary files: {exception.Message}", exception);
        }
        finally
        {
            await scope.StopAsync();
        }

        await ClearAsync(platform.Disk, folder, cancellationToken);
        return restored;
    }

    public static async Task ClearAsync(IDisk disk, string folder, CancellationToken cancellationToken)
    {
        foreach (string name in await disk.ListAsync(folder, cancellationToken))
        {
            await disk.DeleteAsync(DiskPath.Join(folder, name), cancellationToken);
        }
    }
}
