// Index and term identify an entry only within one cluster: a cluster that is founded again under the same name reuses them. So each
// connection that continues a backup first compares the cluster's UID. If the manifest has none, a test restore finds it in the state. If
// the UID cannot decide, the member's entries are applied in a test restore, and count only if the result equals the member's state.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Checks that a member belongs to the cluster that a backup is from.</summary>
internal sealed class SourceCheck(IPlatform platform, BackupFolder folder, StateMachineOptions state, EntryArchive archive)
{
    /// <summary>Checks the member of a new connection.</summary>
    /// <returns>
    /// Null if the UID has confirmed the member. Otherwise the check has read the member's entries: NothingNewer if the archive now has
    /// all of them, Cut if its log begins too late.
    /// </returns>
    /// <exception cref="BackupException">The member belongs to another cluster.</exception>
    /// <exception cref="SourceFailedException">The member fails, or cannot be checked yet.</exception>
    public async Task<EntriesOutcome?> RunAsync(BackupSource source, CancellationToken cancellationToken)
    {
        ClusterUid cluster = await source.ReleaseAsync(cancellationToken);
        if (cluster.IsKnown && archive.ClusterUid != 0)
        {
            if (cluster.Value != archive.ClusterUid)
            {
                throw OtherCluster(source, $"its cluster has the id {cluster}, and that of the backup {archive.ClusterUid:x16}");
            }

            if (!archive.IsUnconfirmed)
            {
                return null;
            }
        }

        // Every state of such a cluster contains its UID.
        if (cluster.IsOriginal && archive.End.Index > 0 && !archive.IsUnconfirmed)
        {
            if ((await RestoreAsync(await archive.FlushAsync(cancellationToken), cancellationToken)).Cluster != cluster)
            {
                throw OtherCluster(source, $"its cluster has the id {cluster}, which the state in the backup does not contain");
            }

            archive.Confirm(cluster.Value);
            return null;
        }

        return await CompareStatesAsync(source, cluster, cancellationToken);
    }

    /// <summary>Checks a member's position. A cluster whose data folders were rolled back has kept its UID, but not its history.</summary>
    /// <exception cref="BackupException">The position cannot be in one history with the end of the backup.</exception>
    public static void RequireSameHistory(BackupSource source, EntryArchive archive, HistoryPosition member)
    {
        var end = new HistoryPosition(Cluster: null, archive.End, archive.EndDigest);
        if (end.ConflictWith(member) is { } conflict)
        {
            throw OtherCluster(source, conflict);
        }
    }

    private async Task<EntriesOutcome> CompareStatesAsync(BackupSource source, ClusterUid cluster, CancellationToken cancellationToken)
    {
        EntriesAnswer answer = await source.ReadEntriesAsync(archive.End, cancellationToken);
        UInt128? digest = answer.Applied == archive.End && !archive.IsUnconfirmed ? archive.EndDigest : null;
        while (answer.Outcome == EntriesOutcome.Found || answer.Applied == archive.End)
        {
            archive.Suspect();
            await archive.AddAsync(answer, cancellationToken);
            if (answer.Applied == archive.End)
            {
                BackupManifest extended = await archive.FlushAsync(cancellationToken) with { EndDigest = null };
                if (answer.Digest != (digest ?? (await RestoreAsync(extended, cancellationToken)).Digest))
                {
                    throw OtherCluster(source, $"its state at {answer.Applied} does not follow from the backup");
                }

                archive.Confirm(cluster.Value);
                return EntriesOutcome.NothingNewer;
            }

            answer = await source.ReadEntriesAsync(archive.End, cancellationToken);
        }

        return answer.Outcome == EntriesOutcome.Cut ? EntriesOutcome.Cut
            : throw new SourceFailedException(
                $"{source.Address} has applied only {answer.Applied}, and the backup ends at {archive.End}: the member lags, or belongs to "
                    + "another cluster with the same name");
    }

    private Task<RestoredState> RestoreAsync(BackupManifest manifest, CancellationToken cancellationToken) => TrialRestore.RunAsync(
        platform, new BackupReader(folder, manifest), state with { Tree = state.Tree with { Folder = folder.TrialPath } },
        cancellationToken);

    private static BackupException OtherCluster(BackupSource source, string evidence) => new(
        $"{source.Address} belongs to another cluster than the backup, although the name is the same: {evidence}. The backup was not "
            + "continued from it; back up that cluster into a new folder");
}
