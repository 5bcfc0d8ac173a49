using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Forwarding;

/// <summary>A member that accepts forwarded commands.</summary>
/// <param name="ForwardAddress">The address of its PULL socket.</param>
/// <param name="ControlAddress">The address of its ROUTER socket, which sends the reply.</param>
public sealed record ForwardingTarget(NetworkAddress ForwardAddress, NetworkAddress ControlAddress);
