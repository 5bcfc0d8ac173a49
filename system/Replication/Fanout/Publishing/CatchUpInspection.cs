using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Fetches the data that a replica lacks from a node: entries if the log still holds them, otherwise the entire state.</summary>
internal sealed class CatchUpInspection(ulong from, int bytesMax, bool mayFreeze) : AnsweredInspection<CatchUpResult>
{
    protected override CatchUpResult Nothing => default;

    public override bool InspectLog(ConsensusCore core, in AppliedState applied)
    {
        ulong last = applied.Position.Index;
        IReadOnlyList<LogEntry> entries = core.ReadCommitted(from, last, EntriesMessage.EntriesMax, bytesMax);
        if (entries.Count > 0)
        {
            Answer(new CatchUpResult(RefusalReason.None, entries, null));
        }
        else if (from > last || !mayFreeze)
        {
            Answer(new CatchUpResult(from > last ? RefusalReason.NothingNewer : RefusalReason.Busy, null, null));
        }
        else
        {
            return false;
        }

        return true;
    }

    public override void InspectState(ReplicatedStateMachine machine) =>
        AnswerFrozen(machine, static state => new CatchUpResult(RefusalReason.None, null, state));
}
