using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Backup.Serving;

/// <summary>Freezes the state of a node.</summary>
internal sealed class FreezeInspection : AnsweredInspection<FreezeResult>
{
    protected override FreezeResult Nothing => default;

    public override void InspectState(ReplicatedStateMachine machine) =>
        AnswerFrozen(machine, state => new FreezeResult(state, machine.Digest));
}
