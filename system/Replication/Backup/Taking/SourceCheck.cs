// Index and term identify an entry only within one history. A cluster that is founded again under the same name reuses them, and one whose
// data folders were rolled back even keeps its UID. So a connection adds nothing to a backup until equal digests have shown that the member
// has had the backup's last state. If either digest is unknown, as after a restart of the member, its next entries are applied to the
// backup in a test restore, and count only if the result equals a state of the member.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Checks that a member has the history that a backup is from.</summary>
internal sealed class SourceCheck(IPlatform platform, BackupFolder folder, StateMachineOptions state, EntryArchive archive)
{
    /// <summary>Checks a member, unless this connection has passed the check already.</summary>
    /// <returns>
    /// Null if the member has passed. Otherwise it cannot be checked: NothingNewer if it has not applied the backup's end, Cut if its log
    /// begins too late.
    /// </returns>
    /// <exception cref="BackupException">The member has another history.</exception>
    /// <exception cref="SourceFailedException">The member fails.</exception>
    public async Task<EntriesOutcome?> RunAsync(BackupSource source, CancellationToken cancellationToken)
    {
        if (source.HasSameHistory)
        {
            return null;
        }

        ClusterUid cluster = await source.ReleaseAsync(cancellationToken);
        if (cluster.IsKnown && archive.ClusterUid != 0 && cluster.Value != archive.ClusterUid)
        {
            throw OtherHistory(source, $"its cluster has the id {cluster}, and that of the backup {archive.ClusterUid:x16}");
        }

        HistoryPosition member = await source.RecallAsync(archive.End.Index, cancellationToken);
        if (new HistoryPosition(Cluster: null, archive.End, archive.EndDigest).ConflictWith(member) is { } conflict)
        {
            throw OtherHistory(source, conflict);
        }

        if (member.Index < archive.End.Index)
        {
            return EntriesOutcome.NothingNewer;
        }

        bool areDigestsEqual = member.Index == archive.End.Index && archive.EndDigest is not null && !archive.IsUnconfirmed;
        if (!areDigestsEqual && !await TryCompareStatesAsync(source, member, cancellationToken))
        {
            return EntriesOutcome.Cut;
        }

        archive.Confirm(cluster.Value);
        source.HasSameHistory = true;
        return null;
    }

    public static BackupException OtherHistory(BackupSource source, string evidence) => new(
        $"{source.Address} belongs to another cluster than the backup, although the name is the same, or its data was rolled back: "
            + $"{evidence}. The backup was not continued from it; back up that cluster into a new folder");

    /// <summary>Returns false if the member has discarded the entries between the backup and the first digest that it knows.</summary>
    private async Task<bool> TryCompareStatesAsync(BackupSource source, HistoryPosition member, CancellationToken cancellationToken)
    {
        UInt128? digest = member.Index == archive.End.Index ? member.Digest : null;
        while (digest is null)
        {
            (EntriesAnswer answer, _) = await source.ReadWithDigestAsync(archive.End, cancellationToken);
            if (answer.Outcome != EntriesOutcome.Found)
            {
                return false;
            }

            archive.Suspect();
            await archive.AddAsync(answer, cancellationToken);
            digest = archive.EndDigest;
        }

        var reader = new BackupReader(folder, await archive.FlushAsync(cancellationToken) with { EndDigest = null });
        RestoredState restored = await TrialRestore.RunAsync(
            platform, reader, state with { Tree = state.Tree with { Folder = folder.TrialPath } }, cancellationToken);
        platform.Probes.Reachable("backup.states-compared");
        return restored.Digest == digest ? true : throw OtherHistory(source, $"its state at {archive.End} does not follow from the backup");
    }
}
