using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Backup.Serving;

/// <summary>Answers <see cref="BackupRequest.ForDigestAt"/>.</summary>
internal sealed class DigestInspection(ulong index) : AnsweredInspection<EntriesAnswer?>
{
    protected override EntriesAnswer? Nothing => null;

    public override void InspectState(ReplicatedStateMachine machine)
    {
        HistoryPosition known = machine.Recall(index);
        Answer(new EntriesAnswer(EntriesOutcome.AnotherHistory, known.Position, known.Digest!.Value, []));
    }
}
