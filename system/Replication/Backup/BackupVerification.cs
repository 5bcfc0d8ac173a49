using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;

namespace SimGraph.Replication.Backup;

/// <summary>Inspects and verifies backups.</summary>
public static class BackupVerification
{
    /// <summary>Describes the backup in a folder, reading only its manifest.</summary>
    /// <exception cref="BackupException">The folder holds no backup, or an incomplete one.</exception>
    /// <exception cref="BackupCorruptException">The manifest is damaged.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<BackupSummary> DescribeAsync(IDisk disk, string folder, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(disk);
        return (await new BackupFolder(disk, folder).LoadAsync(cancellationToken)).Summarize();
    }

    /// <summary>
    /// Reads every byte of a backup and checks it: checksums, hashes, the order of the state's keys and of the entries. Only
    /// <see cref="VerifyRestoreAsync"/> also detects entries of another cluster.
    /// </summary>
    /// <exception cref="BackupException">The folder holds no backup, or an incomplete one.</exception>
    /// <exception cref="BackupCorruptException">The backup is damaged.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<BackupSummary> VerifyAsync(IDisk disk, string folder, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(disk);
        var files = new BackupFolder(disk, folder);
        var reader = new BackupReader(files, await files.LoadAsync(cancellationToken));
        await CheckFilesAsync(reader, cancellationToken);
        return reader.Manifest.Summarize();
    }

    /// <summary>Checks all that <see cref="VerifyAsync"/> does, then restores the backup to its end and discards the result.</summary>
    /// <param name="platform">Its disk receives the temporary files, which take as much space as the state of a node.</param>
    /// <param name="backupDisk">Holds the backup, and is only read.</param>
    /// <param name="backupFolder">The folder of the backup on that disk.</param>
    /// <param name="state">
    /// The same options as for a restore. The folder of its tree must be empty; after a failure, files may remain there.
    /// </param>
    /// <param name="cancellationToken">Cancels the verification.</param>
    /// <exception cref="ArgumentException">The folder of the tree is not empty.</exception>
    /// <exception cref="BackupException">There is no backup, or it cannot be restored.</exception>
    /// <exception cref="BackupCorruptException">A file is damaged.</exception>
    /// <exception cref="DiskException">A disk failed.</exception>
    public static async Task<BackupSummary> VerifyRestoreAsync(
        IPlatform platform, IDisk backupDisk, string backupFolder, StateMachineOptions state, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(backupDisk);
        ArgumentNullException.ThrowIfNull(state);
        if ((await platform.Disk.ListAsync(state.Tree.Folder, cancellationToken)).Count > 0)
        {
            throw new ArgumentException($"'{state.Tree.Folder}' is not empty, so it cannot hold a test restore", nameof(state));
        }

        var files = new BackupFolder(backupDisk, backupFolder);
        var reader = new BackupReader(files, await files.LoadAsync(cancellationToken));
        await CheckFilesAsync(reader, cancellationToken);
        await TrialRestore.RunAsync(platform, reader, state, cancellationToken);
        return reader.Manifest.Summarize();
    }

    internal static async Task CheckFilesAsync(BackupReader reader, CancellationToken cancellationToken)
    {
        var order = new PairOrder();
        await reader.ReadBaseAsync(
            async (chunk, _) =>
            {
                order.Check(chunk.Span);
                await ValueTask.CompletedTask;
            },
            cancellationToken);
        await reader.ReadEntriesAsync(ulong.MaxValue, static async (_, _) => await ValueTask.CompletedTask, cancellationToken);
    }
}
