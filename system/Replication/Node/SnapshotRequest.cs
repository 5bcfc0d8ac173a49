using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;

namespace SimGraph.Replication.Node;

/// <summary>Freezes the state for a follower that needs a snapshot.</summary>
/// <param name="sender">The sender to that follower.</param>
/// <param name="message">The consensus core's InstallSnapshot message.</param>
internal sealed class SnapshotRequest(PeerSender sender, ConsensusMessage message) : ReplicaInspection
{
    public override void InspectState(ReplicatedStateMachine machine)
    {
        FrozenState state = machine.Freeze();
        Invariant.Check(state.Position.Index >= message.Snapshot.Index, "the log is cut only where the applied state covers it");
        sender.SendSnapshot(message, state);
    }

    public override void Refuse()
    {
        // Raft tolerates the lost message.
    }
}
