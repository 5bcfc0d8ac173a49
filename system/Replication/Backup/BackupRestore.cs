// Creates the data folders of a new cluster from a backup: installs the base like a received snapshot, applies each entry up to the
// requested index, then writes a log that starts there and holds one entry, the new membership. Nodes that are restored to different
// indexes have different histories, so the membership has a hash of what was restored, and such nodes refuse each other.
//
// Concurrency model: a call uses the caller's task and the tasks of the trees and logs; all have ended when it returns. Fault model: the
// process or the disk may fail at any point. The folder's restore mark then shows it as incomplete, and no node starts there.

using System.Globalization;
using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Folder;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup;

/// <summary>Restores backups.</summary>
public static class BackupRestore
{
    // Chunks and entries have their own probe, or sweeps would rarely select one of the few stages among them.
    private const string StageProbe = "backup.restore.step";
    private const string ReplayProbe = "backup.replay.step";

    /// <summary>Creates the data folders of all nodes of a new cluster, on the platform's disk.</summary>
    /// <param name="platform">Its disk receives the new folders.</param>
    /// <param name="backupDisk">Holds the backup.</param>
    /// <param name="backupFolder">The folder of the backup on that disk.</param>
    /// <param name="options">Validated here.</param>
    /// <param name="cancellationToken">Cancels the restore; a partly restored folder stays marked as incomplete.</param>
    /// <exception cref="ArgumentException">The options are invalid.</exception>
    /// <exception cref="BackupException">There is no backup, the index is not in it, the name is the old one, or a node's folder is not
    /// empty; nothing was changed.</exception>
    /// <exception cref="BackupCorruptException">The backup is damaged.</exception>
    /// <exception cref="DataFolderException">Another process uses a node's folder.</exception>
    /// <exception cref="DiskException">A disk failed.</exception>
    public static async Task<RestoreSummary> RestoreAsync(
        IPlatform platform, IDisk backupDisk, string backupFolder, RestoreOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(backupDisk);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        var folder = new BackupFolder(backupDisk, backupFolder);
        BackupManifest manifest = await folder.LoadAsync(cancellationToken);
        ulong index = ResolveIndex(manifest, options);
        foreach (NodeId node in options.Members.Keys)
        {
            await RequireEmptyAsync(platform.Disk, options, node, cancellationToken);
        }

        var reader = new BackupReader(folder, manifest);
        RestoreSummary? restored = null;
        foreach (NodeId node in options.Members.Keys)
        {
            restored = await RestoreNodeAsync(platform, reader, options, node, index, cancellationToken);
        }

        return restored!;
    }

    private static ulong ResolveIndex(BackupManifest manifest, RestoreOptions options)
    {
        if (options.ClusterId == manifest.ClusterId)
        {
            throw new BackupException(
                $"the backup is of a cluster named '{manifest.ClusterId}': the new one needs another name, or clients and nodes of the "
                    + "old one would mistake it for theirs");
        }

        ulong index = options.Index ?? manifest.End.Index;
        return index >= manifest.Base.Index && index <= manifest.End.Index
            ? index
            : throw new BackupException(
                $"the backup can be restored to any index from {manifest.Base.Index} to {manifest.End.Index}, and not to {index}");
    }

    private static async Task RequireEmptyAsync(IDisk disk, RestoreOptions options, NodeId node, CancellationToken cancellationToken)
    {
        string root = options.FolderOf(node);
        foreach (string folder in (string[])[root, DiskPath.Join(root, options.LogDirectory),
            DiskPath.Join(root, options.State.Tree.Folder)])
        {
            string? present = (await disk.ListAsync(folder, cancellationToken)).FirstOrDefault(static name => name != FolderLock.FileName);
            if (present is not null)
            {
                throw new BackupException($"'{folder}' is not empty: it holds '{present}'; restore into a new folder");
            }
        }
    }

    private static async Task<RestoreSummary> RestoreNodeAsync(
        IPlatform platform, BackupReader reader, RestoreOptions options, NodeId node, ulong index, CancellationToken cancellationToken)
    {
        string folder = options.FolderOf(node);
        await using IAsyncDisposable held = await FolderLock.TakeAsync(platform.Disk, folder, cancellationToken);

        // Check again under the lock, because another restore may have run first.
        await RequireEmptyAsync(platform.Disk, options, node, cancellationToken);
        BackupManifest manifest = reader.Manifest;
        var mark = new RestoreMark(false, manifest.Id, new LogPosition(index, 0), options.ClusterId);
        await mark.WriteAsync(platform.Disk, folder, cancellationToken);
        var scope = new TaskScope(platform.Tasks, $"restore-{node.Value}");
        try
        {
            platform.Probes.Reachable(StageProbe);
            (LogPosition position, UInt128 digest) = await RestoreStateAsync(
                platform, scope, reader, Below(options.State, folder), index, cancellationToken);
            var membership = new LogEntry(
                position.Index + 1, position.Term + 1, LogEntryKind.Membership, options.MembershipAfter(position, digest).Encode());
            await WriteLogAsync(platform, scope, DiskPath.Join(folder, options.LogDirectory), position, membership, cancellationToken);
            await (mark with { IsComplete = true, Position = position }).WriteAsync(platform.Disk, folder, cancellationToken);
            ILogger logger = platform.Logging.CreateLogger("SimGraph.Replication.Backup");
            BackupLog.Restored(logger, manifest.ClusterId, position, folder, options.ClusterId);
            return new RestoreSummary(manifest.Summarize(), position, digest, new LogPosition(membership.Index, membership.Term));
        }
        finally
        {
            await scope.StopAsync();
        }
    }

    private static StateMachineOptions Below(StateMachineOptions state, string folder) =>
        state with { Tree = state.Tree with { Folder = DiskPath.Join(folder, state.Tree.Folder) } };

    /// <summary>Builds the state at an index in an empty tree, and compares it with the digests that the cluster reported.</summary>
    internal static async Task<RestoredState> RestoreStateAsync(
        IPlatform platform, TaskScope scope, BackupReader reader, StateMachineOptions options, ulong index,
        CancellationToken cancellationToken)
    {
        BackupManifest manifest = reader.Manifest;
        ReplicatedStateMachine machine = await ReplicatedStateMachine.OpenAsync(platform, scope, options, cancellationToken);
        try
        {
            await InstallBaseAsync(machine, reader, platform.Probes, cancellationToken);
            Compare(manifest.BaseDigest, machine);
            await reader.ReadEntriesAsync(index, ApplyAsync, cancellationToken);
            if (index == manifest.End.Index && manifest.EndDigest is { } digest)
            {
                Compare(digest, machine);
            }

            await machine.FlushAsync(cancellationToken);
            return new RestoredState(machine.Applied, machine.Digest);
        }
        finally
        {
            await machine.StopAsync();
        }

        async ValueTask ApplyAsync(LogEntry entry, CancellationToken token)
        {
            await machine.ApplyAsync(entry, token);
            platform.Probes.Reachable(ReplayProbe);
        }
    }

    // Installs the base like a snapshot from a leader. A base at index 0 is the empty state, which the machine already has.
    private static async Task InstallBaseAsync(
        ReplicatedStateMachine machine, BackupReader reader, IProbes probes, CancellationToken cancellationToken)
    {
        BackupManifest manifest = reader.Manifest;
        if (manifest.Base.Index == 0)
        {
            await reader.ReadBaseAsync(
                static async (_, _) => await ValueTask.FromException(
                    new FormatException("the state at entry 0 must be empty, but is not")), cancellationToken);
            return;
        }

        try
        {
            StagedState staged = await StageBaseAsync(machine, reader, probes, cancellationToken);

            // The tree owns the state from here on: its manifest may name the tables even if the call fails.
            await machine.InstallAsync(staged, cancellationToken);
        }
        catch (FormatException exception)
        {
            throw new BackupException(
                $"the base at {manifest.Base} is intact, but is not a valid cluster state: {exception.Message}", exception);
        }
    }

    private static async Task<StagedState> StageBaseAsync(
        ReplicatedStateMachine machine, BackupReader reader, IProbes probes, CancellationToken cancellationToken)
    {
        StagedState staged = machine.BeginReceive(reader.Manifest.Base, long.MaxValue);
        try
        {
            await reader.ReadBaseAsync(AddAsync, cancellationToken);
            await staged.CompleteAsync((ulong)staged.Length, staged.Hash, cancellationToken);
            return staged;
        }
        catch
        {
            await staged.AbandonAsync();
            throw;
        }

        async ValueTask AddAsync(ReadOnlyMemory<byte> chunk, CancellationToken token)
        {
            await staged.AddAsync(chunk, token);
            probes.Reachable(ReplayProbe);
        }
    }

    private static void Compare(UInt128 expected, ReplicatedStateMachine machine)
    {
        if (machine.Digest != expected)
        {
            throw new BackupException(string.Create(
                CultureInfo.InvariantCulture,
                $"the state that was restored at {machine.Applied} has digest {machine.Digest:x32}; the cluster's had {expected:x32}: the "
                    + $"backup is damaged, was continued from another cluster with the same name, or SessionsMax has changed"));
        }
    }

    private static async Task WriteLogAsync(
        IPlatform platform, TaskScope scope, string folder, LogPosition start, LogEntry membership, CancellationToken cancellationToken)
    {
        platform.Probes.Reachable(StageProbe);
        WriteAheadLog log = await WriteAheadLog.OpenAsync(
            platform, scope, new WriteAheadLogOptions { Directory = folder }, cancellationToken);
        try
        {
            platform.Probes.Reachable(StageProbe);

            // No node has voted in the new cluster yet, and its first election will be for a term after that of the membership entry.
            ReadOnlyMemory<byte>? state = new HardState(membership.Term, null).Encode();
            await log.AppendAsync(
                new LogBatch { State = state, Start = start.Index > 0 ? start : null, Entries = [membership] }, cancellationToken);
            platform.Probes.Reachable(StageProbe);
        }
        finally
        {
            await log.StopAsync();
        }
    }
}
