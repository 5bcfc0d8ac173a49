using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Peers;

namespace SimGraph.Replication.Node;

/// <summary>
/// An <see cref="IReplicaObserver"/> that also implements this interface sees how the event loop drives its core. A test compares that
/// with the steps of the exhaustive search. The loop calls each method after the event that it names.
/// </summary>
internal interface ITurnObserver
{
    void Handled(ConsensusCore core, in ReplicaEvent occurred);

    void Ticked(ConsensusCore core);

    void Reported(ConsensusCore core, NodeId peer, PeerReport report);

    void Taken(ConsensusCore core, Ready ready);

    void Sent(ConsensusMessage message);
}
