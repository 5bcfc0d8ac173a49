namespace SimGraph.Cluster.Consensus;

/// <summary>One member in a cluster's configuration.</summary>
/// <param name="Id">The node.</param>
/// <param name="Address">The address for peers and clients; opaque to consensus.</param>
/// <param name="Priority">Among voters with equal logs, the one with the highest priority should lead.</param>
/// <param name="Incarnation">
/// Identifies the data folder that the node must have; drawn when the folder was created, and 0 until the node has connected to a leader.
/// Responses from another folder do not count.
/// </param>
public sealed record Member(NodeId Id, string Address, byte Priority = 0, ulong Incarnation = 0);
