using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>A member that publishes entries.</summary>
/// <param name="PublishAddress">The address of its PUB socket.</param>
/// <param name="ControlAddress">The address of its ROUTER socket.</param>
public sealed record FanoutSource(NetworkAddress PublishAddress, NetworkAddress ControlAddress);
