using SimGraph.Posix.Sockets;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The sockets of a process, from the oldest to the newest.</summary>
internal sealed class OpenSockets : List<HostedSocket>;
