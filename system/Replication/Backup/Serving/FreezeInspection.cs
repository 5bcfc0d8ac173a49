using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Backup.Serving;

/// <summary>Freezes the state of a node.</summary>
internal sealed class FreezeInspection(long reader) : AnsweredInspection<FreezeResult>
{
    protected override FreezeResult Nothing => default;

    public override void RecordReader(LogReaders readers, in AppliedState applied) => readers.Record(reader, applied.Position.Index);

    public override void InspectState(ReplicatedStateMachine machine) =>
        AnswerFrozen(machine, state => new FreezeResult(state, machine.Digest));
}
