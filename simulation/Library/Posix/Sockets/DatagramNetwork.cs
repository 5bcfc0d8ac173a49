// UDP has no fault rates of its own, but uses those of TCP. A fault that would stall or break a connection loses the datagram, and one
// that would split a write into segments delays or duplicates it.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Posix.Sockets;

/// <summary>Carries the datagrams of a run over the links of the simulated network, with their latency, partitions and faults.</summary>
internal sealed class DatagramNetwork(World world)
{
    private const int InFlightMax = 16_384;

    private readonly List<UdpSocket> _bound = [];
    private int _inFlight;

    /// <summary>Port 0 selects a free port. Returns false if the address is in use.</summary>
    public bool TryBind(UdpSocket socket, uint address, int port)
    {
        _bound.RemoveAll(static other => !other.Process.IsAlive);
        for (int tried = 0; port == 0 && tried <= _bound.Count; tried++)
        {
            int next = world.Network.HostOf(socket.Process.Machine).TakePort();
            port = _bound.Exists(other => other.Process == socket.Process && other.LocalPort == next) ? 0 : next;
        }

        if (port == 0 || _bound.Exists(Conflicts))
        {
            return false;
        }

        (socket.LocalAddress, socket.LocalPort) = (address, port);
        _bound.Add(socket);
        return true;

        bool Conflicts(UdpSocket other) => other.Process == socket.Process && other.LocalPort == port && socket.Collides(address, other);
    }

    public void Release(UdpSocket socket) => _bound.Remove(socket);

    /// <summary>A datagram to an unknown address is silently dropped.</summary>
    public void Send(UdpSocket sender, Datagram datagram)
    {
        Machine from = sender.Process.Machine;
        Trace(TraceKind.Send, from, datagram);
        if ((datagram.Target, datagram.TargetPort) == (NameServer.Address, NameServer.Port))
        {
            Schedule(LinkOf(from, from), datagram.Bytes.Length, 0, () => NameServer.Answer(sender, datagram));
            return;
        }

        uint target = MachineAddresses.IsLoopback(datagram.Target) ? MachineAddresses.Of(from) : datagram.Target;
        bool Reaches(Machine to) => target == MachineAddresses.Broadcast ? to != world.Harness
            : MachineAddresses.IsMulticast(target) ? (to != from || sender.Options.GetValueOrDefault(SocketOption.MulticastLoop, 1) != 0)
                && _bound.Exists(socket => socket.Process.Machine == to && socket.Accepts(datagram))
            : target == MachineAddresses.Of(to);
        foreach (Machine to in world.AllMachines.Where(Reaches))
        {
            Transmit(LinkOf(from, to), datagram.Bytes.Length, () => Deliver(sender, to, datagram));
        }
    }

    private void Transmit(NetworkLink link, int bytes, Action arrive)
    {
        // Linux delivers within a machine during the send.
        if (link.From == link.To)
        {
            arrive();
            return;
        }

        NetworkFaults faults = world.Network.Faults;
        Machine from = link.From.Machine;
        NetworkFault fault = faults.OfChunk(from);
        switch (fault)
        {
            case NetworkFault.None:
                Schedule(link, bytes, 0, arrive);
                break;
            case NetworkFault.Clog or NetworkFault.SlowLink:
                faults.Count(fault, from);
                world.Network.Degrade(link, fault);
                Schedule(link, bytes, 0, arrive);
                break;
            case NetworkFault.Segmentation:
                // A datagram cannot be segmented, so this fault rate is used for delay and duplication, which TCP would hide.
                bool isDuplicated = faults.Amount(from, 2) == 1;
                CountFault(isDuplicated ? "network.datagram.duplicate" : "network.datagram.delay", from);
                Schedule(link, bytes, faults.Duration(from, TimeSpan.Zero, faults.Options.StallMin), arrive);
                if (isDuplicated)
                {
                    Schedule(link, bytes, 0, arrive);
                }

                break;
            default:
                CountFault("network.datagram.loss", from);
                break;
        }
    }

    private void Schedule(NetworkLink link, int bytes, long delayTicks, Action arrive)
    {
        if (_inFlight == InFlightMax)
        {
            CountFault("network.datagram.overflow", link.From.Machine);
        }
        else if (!link.IsCut)
        {
            _inFlight++;
            world.Scheduler.Schedule(new Arrival(this, link, arrive), link.ArrivalOf(bytes) - world.Scheduler.NowTicks + delayTicks);
        }
    }

    private void Deliver(UdpSocket sender, Machine to, Datagram datagram)
    {
        bool isBroadcast = datagram.Target == MachineAddresses.Broadcast || MachineAddresses.IsMulticast(datagram.Target);
        UdpSocket[] receivers =
        [
            .. _bound.Where(socket => socket.Process.IsAlive && socket.Process.Machine == to && socket.Accepts(datagram))
                .OrderBy(socket => (socket.IsConnected, socket.LocalAddress != 0, socket.IsV6 == sender.IsV6)),
        ];
        foreach (UdpSocket receiver in isBroadcast ? receivers : receivers.TakeLast(1))
        {
            sender.Process.Shared.Traffic.Between(sender.Process.Machine, to).Datagrams++;
            Trace(TraceKind.Deliver, to, datagram);
            if (!receiver.TryDeliver(datagram))
            {
                CountFault("network.datagram.overflow", to);
            }
        }

        if (receivers.Length == 0 && !isBroadcast && sender.Process.Machine != to)
        {
            sender.Process.Shared.Refusals.Add(
                sender.Process.Machine, "UDP",
                _bound.Where(socket => socket.Process.IsAlive && socket.Process.Machine == to && socket.LocalPort == datagram.TargetPort));
        }

        if (receivers.Length == 0 && !isBroadcast && (sender.RemoteAddress, sender.RemotePort) == (datagram.Target, datagram.TargetPort))
        {
            Refuse(sender, to);
        }
    }

    private void Refuse(UdpSocket sender, Machine receiver)
    {
        if (receiver == sender.Process.Machine)
        {
            sender.ReportRefusal();
        }
        else
        {
            Schedule(LinkOf(receiver, sender.Process.Machine), 0, 0, sender.ReportRefusal);
        }
    }

    private NetworkLink LinkOf(Machine from, Machine to) => world.Network.HostOf(from).LinkTo(world.Network.HostOf(to), world.Network);

    private void Trace(TraceKind kind, Machine machine, Datagram datagram) => world.Trace.Emit(
        kind, machine, 0, datagram.Bytes.Length,
        world.Trace.IsRecording ? $"UDP from port {datagram.SourcePort} to {datagram.TargetPort}" : null);

    private void CountFault(string name, Machine machine)
    {
        world.CountFault(name);
        world.Trace.Emit(TraceKind.Fault, machine, 0, (long)StableHash.Of(name), name);
    }

    private sealed class Arrival(DatagramNetwork network, NetworkLink link, Action arrive) : ScheduledEvent
    {
        protected internal override void Fire()
        {
            network._inFlight--;
            if (!link.IsCut && link.To.IsUp)
            {
                arrive();
            }
        }
    }
}
