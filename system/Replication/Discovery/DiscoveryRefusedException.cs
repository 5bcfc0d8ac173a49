using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Discovery;

/// <summary>The other side understood the request but refused it, because the cluster, the version or the node id does not match.</summary>
public sealed class DiscoveryRefusedException(NetworkAddress address, string reason) : Exception($"{address} refused: {reason}");
