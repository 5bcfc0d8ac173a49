// A node ends if a file of its log or its state is deleted or replaced, because it would acknowledge writes that no later start can find.
// A supervisor restarts it within seconds, on whatever the folder holds by then. So it first writes down what only this process knows: that
// the log is not the one that has acknowledged, and the state, whose newest writes may exist nowhere else.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.Folder;

/// <summary>Checks the files of a running node, and records a loss for the next start.</summary>
internal sealed class FolderWatch(
    IPlatform platform, ReplicaOptions options, DataFolder folder, ConsensusCore core, WriteAheadLog log, LsmTree state,
    ReplicaInbox inbox, ILogger logger)
{
    private volatile string? _lost;

    /// <summary>Called by the event loop.</summary>
    public void ThrowIfLost()
    {
        if (_lost is { } path)
        {
            throw new DiskException(DiskError.NotFound, path, $"it was deleted or replaced while the node ran. {DamageAdvice.Text}");
        }
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (_lost is null && await platform.Clock.TryDelayAsync(options.FolderCheckInterval, cancellationToken))
        {
            // The node deletes and renames files too, so only one that is missing twice is lost.
            if (await FindLostAsync(cancellationToken) is { } path && await FindLostAsync(cancellationToken) == path)
            {
                _lost = path;
                inbox.Wake();
            }
        }
    }

    /// <summary>Called after a failure has ended the event loop. Acts only if a file is lost, or the core has diverged.</summary>
    public async Task RecordAsync(Exception failure, CancellationToken cancellationToken)
    {
        string? lost = (failure as DiskException ?? failure.InnerException) is DiskException { Error: DiskError.NotFound } gone
            ? gone.Path : null;
        bool lacksEntries = lost is not null && DiskPath.DirectoryOf(lost) == options.LogDirectory
            && lost != DiskPath.Join(options.LogDirectory, MarkFile.Name);
        try
        {
            await (core.HasDiverged ? folder.RecordDivergenceAsync(failure.Message, cancellationToken) : Task.CompletedTask);
            if (lacksEntries)
            {
                // A cut in a later term than the log's keeps even a sole voter from campaigning.
                await log.StopAsync();
                await log.Files.RecordCutAsync(Math.Max(core.Term, core.Last.Term + 1), keepsEnd: true, cancellationToken);
            }

            if (lost is not null && await state.TrySaveAsync(cancellationToken))
            {
                ReplicationLog.StateFlushed(logger, state.DurableSequence);

                // The state of a sole voter has every write that it has acknowledged.
                bool needsLog = core.Membership.Voters is not [var only] || only.Id != options.Self;
                await (lacksEntries ? log.Files.RecordCutAsync(core.Term, keepsEnd: needsLog, cancellationToken) : Task.CompletedTask);
            }
        }
        catch (Exception exception) when (DeviceFailure.Is(exception) || exception is StopTimeoutException)
        {
            ReplicationLog.StateNotSaved(logger, exception);
        }
    }

    private async Task<string?> FindLostAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await log.Files.FindLostAsync(cancellationToken) ?? await state.FindLostAsync(cancellationToken);
        }
        catch (DiskException)
        {
            // An error, such as a lack of file descriptors, proves no loss. The next check follows soon.
            return null;
        }
    }
}
