using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Fetches the data that a replica lacks from a node: entries if the log still holds them, otherwise the entire state.</summary>
internal sealed class CatchUpInspection(ulong from, int bytesMax, bool mayFreeze) : AnsweredInspection<CatchUpResult>
{
    /// <summary>
    /// If set, only a state with this UID is sent. A restored node begins with a state that still has the UID of the cluster that was
    /// backed up, and a replica with that state would refuse its own cluster from then on.
    /// </summary>
    public ClusterUid? Cluster { get; init; }

    /// <summary>True if entries must not be sent, because no digest can show that they continue the replica's copy.</summary>
    public bool NeedsState { get; init; }

    protected override CatchUpResult Nothing => default;

    public override bool InspectLog(ConsensusCore core, in AppliedState applied)
    {
        ulong last = applied.Position.Index;
        IReadOnlyList<LogEntry> entries = core.ReadCommitted(from, last, EntriesMessage.EntriesMax, bytesMax);
        if (entries.Count > 0 && !NeedsState)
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

    public override void InspectState(ReplicatedStateMachine machine)
    {
        if (Cluster is null || Cluster == machine.Membership?.Cluster)
        {
            AnswerFrozen(machine, static state => new CatchUpResult(RefusalReason.None, null, state));
        }
        else
        {
            Answer(new CatchUpResult(RefusalReason.Busy, null, null));
        }
    }
}
