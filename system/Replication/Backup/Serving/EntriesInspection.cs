using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Serving;

/// <summary>
/// Reads the applied entries after a position from a node's log. By log matching, they follow that position in every log that holds it.
/// </summary>
internal sealed class EntriesInspection(LogPosition previous, int bytesMax, long reader) : AnsweredInspection<EntriesAnswer?>
{
    protected override EntriesAnswer? Nothing => null;

    public override void RecordReader(LogReaders readers, in AppliedState applied)
    {
        // A backup that only compares the members asks for the entries beyond every log.
        if (previous.Index <= applied.Position.Index)
        {
            readers.Record(reader, previous.Index);
        }
    }

    public override bool InspectLog(ConsensusCore core, in AppliedState applied)
    {
        (EntriesOutcome outcome, IReadOnlyList<LogEntry> entries) = Find(core, applied.Position.Index);
        Answer(new EntriesAnswer(outcome, applied.Position, applied.Digest, entries));
        return true;
    }

    private (EntriesOutcome Outcome, IReadOnlyList<LogEntry> Entries) Find(ConsensusCore core, ulong applied)
    {
        if (previous.Index > applied)
        {
            return (EntriesOutcome.NothingNewer, []);
        }

        if (!core.TryGetCommittedTerm(previous.Index, out ulong term))
        {
            return (EntriesOutcome.Cut, []);
        }

        if (term != previous.Term)
        {
            return (EntriesOutcome.AnotherHistory, []);
        }

        IReadOnlyList<LogEntry> entries = core.ReadCommitted(previous.Index + 1, applied, EntryRun.EntriesMax, bytesMax);
        return (entries.Count > 0 ? EntriesOutcome.Found : EntriesOutcome.NothingNewer, entries);
    }
}
