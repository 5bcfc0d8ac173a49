using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Sockets;

/// <summary>The IP addresses of a connect. The simulated network itself knows only machines and ports.</summary>
internal sealed record TcpRoute(Machine From, uint Source, uint Target, ConnectionTurns? Turns = null);
