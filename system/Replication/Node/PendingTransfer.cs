using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Peers;

namespace SimGraph.Replication.Node;

/// <summary>A leadership transfer in progress, and the client that requested it.</summary>
internal sealed record PendingTransfer(NodeId Target, ClientLink Client, ulong RequestId);
