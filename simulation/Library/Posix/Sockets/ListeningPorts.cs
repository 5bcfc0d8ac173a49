using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Posix.Sockets;

/// <summary>
/// The listening TCP sockets of a process. Sockets with different addresses may share a port, and so one listener of the simulated network.
/// The framework sets SO_REUSEADDR on every TCP socket, so a port is in use only while a socket listens on it.
/// </summary>
internal sealed class ListeningPorts
{
    private readonly Dictionary<int, Port> _ports = [];

    public int[] Numbers => [.. _ports.Keys.Order()];

    /// <summary>The ports to which other machines can connect.</summary>
    public int[] Reachable => Array.FindAll(
        Numbers, number => _ports[number].Sockets.Exists(static socket => socket.Covers(MachineAddresses.Of(socket.Process.Machine))));

    public bool IsInUse(TcpSocket socket, uint address, int port) =>
        _ports.TryGetValue(port, out Port? found) && found.Sockets.Exists(other => socket.Collides(address, other));

    public void Add(TcpSocket socket)
    {
        if (!_ports.TryGetValue(socket.LocalPort, out Port? port))
        {
            Machine machine = socket.Process.Machine;
            port = new Port(machine.World.Network.Listen(machine.Process!, new NetworkAddress(machine.Name, socket.LocalPort)));
            port.Listener.Port = port;
            _ports.Add(socket.LocalPort, port);
        }

        port.Sockets.Add(socket);
    }

    public void Remove(TcpSocket socket)
    {
        Port port = _ports[socket.LocalPort];
        port.Sockets.Remove(socket);
        if (port.Sockets.Count == 0)
        {
            _ports.Remove(socket.LocalPort);
            port.Listener.Release();
        }
    }

    private sealed class Port(SimulatedListener listener) : IKernelPort
    {
        public SimulatedListener Listener => listener;

        public List<TcpSocket> Sockets { get; } = [];

        public bool Accepts(object? route)
        {
            if (SocketFor(route) is not null)
            {
                return true;
            }

            if (route is TcpRoute refused && (refused.From != Sockets[0].Process.Machine || !MachineAddresses.IsLoopback(refused.Target)))
            {
                Sockets[0].Process.Shared.Refusals.Add(refused.From, "TCP", Sockets);
            }

            return false;
        }

        public bool HasRoom(object? route) => !SocketFor(route)!.IsBacklogFull;

        public void Admit(SimulatedConnection end)
        {
            if (SocketFor(end.Route) is { } socket)
            {
                socket.Admit(end);
            }
            else
            {
                end.Abort();
            }
        }

        // An exact address has priority over a wildcard.
        private TcpSocket? SocketFor(object? route)
        {
            uint target = (route as TcpRoute)?.Target ?? MachineAddresses.Of(Sockets[0].Process.Machine);
            return Sockets.Find(socket => socket.LocalAddress == target) ?? Sockets.Find(socket => socket.Covers(target));
        }
    }
}
