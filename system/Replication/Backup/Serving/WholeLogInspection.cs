using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Serving;

/// <summary>
/// Answers <see cref="BackupRequest.ForWholeLogAfter"/>, with the end of the log in place of the applied position, and without a digest. A
/// member that has a leader soon learns what is committed, so it sends no entries, and reports its applied position.
/// </summary>
internal sealed class WholeLogInspection(LogPosition previous, int bytesMax) : AnsweredInspection<EntriesAnswer?>
{
    protected override EntriesAnswer? Nothing => null;

    public override bool InspectLog(ConsensusCore core, in AppliedState applied)
    {
        IReadOnlyList<LogEntry> entries = core.Leader is null ? core.ReadAfter(previous, EntryRun.EntriesMax, bytesMax) : [];
        Answer(new EntriesAnswer(
            entries.Count > 0 ? EntriesOutcome.Found : EntriesOutcome.NothingNewer, core.Leader is null ? core.Last : applied.Position,
            Digest: 0, entries));
        return true;
    }
}
