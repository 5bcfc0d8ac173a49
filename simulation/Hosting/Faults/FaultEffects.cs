using SimGraph.Hosting.Linux.Faults;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Faults;

/// <summary>
/// Begins the faults that leave a process alive, and returns the actions that end them. An effect that several faults share ends with the
/// last of them, so a short random fault never heals a long scripted one.
/// </summary>
internal sealed class FaultEffects(World world, SystemCallFaults calls)
{
    private const int SlowBytesPerSecond = 2_000;
    private const int ClogMilliseconds = 1_000;
    private static readonly TimeSpan UntilEnded = TimeSpan.FromDays(36_500);

    private readonly List<(MachineFaultKind Kind, Machine Machine, Machine? Other)> _active = [];

    /// <summary>Begins a fault of the links from a machine to each of the others.</summary>
    public Action BeginLinks(MachineFaultKind kind, Machine machine, IEnumerable<Machine> others, int amount)
    {
        Action end = static () => { };
        foreach (Machine other in others.Where(other => other != machine))
        {
            end += BeginLink(kind, machine, other, amount);
        }

        return end;
    }

    public Action Begin(MachineFaultKind kind, Machine machine, int amount)
    {
        SimulatedDisk disk = machine.Disk;
        return kind switch
        {
            Pause => Share(Pause, machine, machine.Pause, machine.Resume),
            Suspend => Share(Pause, machine, machine.Suspend, machine.Resume),
            CutOff => Share(kind, machine, () => world.Network.CutAll(machine), () => world.Network.Reconnect(machine)),
            ResetConnections => Share(kind, machine, () => ResetRemoteConnections(machine), static () => { }),
            LoseInFlight => Share(kind, machine, () => world.Network.LoseInFlight(machine), static () => { }),
            ClockJump => Jump(machine, TimeSpan.FromMilliseconds(amount)),
            ClockDrift => Share(kind, machine, () => machine.Clock.SetDrift(machine, amount), () => machine.Clock.SetDrift(machine, 0)),
            DiskFull => Share(kind, machine, () => disk.FillFor(UntilEnded), () => disk.FillFor(TimeSpan.Zero)),
            DiskStall => Share(kind, machine, () => disk.StallFor(UntilEnded), disk.EndStalls),
            ReadError => FailDisk(ReadError, DiskFaultKind.ReadError, isOnce: false),
            WriteError => FailDisk(WriteError, DiskFaultKind.WriteError, isOnce: true),
            FailedFlush or FailingDevice or StorageOutage => FailDisk(FailedFlush, DiskFaultKind.FailedFlush, kind == FailedFlush),
            StatError => FailCalls(machine, SystemCallFault.StatError),
            DnsFailure => FailCalls(machine, SystemCallFault.DnsFailure),
            DnsStall => FailCalls(machine, SystemCallFault.DnsStall),
            DeadAddress => FailCalls(machine, SystemCallFault.DeadAddress),
            OutputStall => FailCalls(machine, SystemCallFault.OutputStall),
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "not a fault of a running machine"),
        };

        Action FailDisk(MachineFaultKind shared, DiskFaultKind error, bool isOnce) =>
            Share(shared, machine, isOnce ? () => disk.FailNext(error) : () => disk.FailFromNowOn(error), () => disk.StopFailing(error));
    }

    private static Action Jump(Machine machine, TimeSpan by)
    {
        machine.Clock.Jump(machine, by);
        return () => machine.Clock.Jump(machine, -by);
    }

    // No firewall stands between the sockets of one machine. Libraries such as NetMQ connect their own threads through them.
    private void ResetRemoteConnections(Machine machine)
    {
        world.Network.Faults.Count(NetworkFault.Reset, machine);
        foreach (SimulatedConnection end in world.Network.HostOf(machine).SnapshotEnds())
        {
            if (end.RemoteAddress.Host != machine.Name)
            {
                end.WasReset("the connection was reset");
            }
        }
    }

    private Action FailCalls(Machine machine, SystemCallFault fault)
    {
        calls.Inject(machine, fault);
        return () => calls.End(machine, fault);
    }

    private Action BeginLink(MachineFaultKind kind, Machine machine, Machine other, int amount)
    {
        switch (kind)
        {
            case Slow:
                world.Network.Slow(machine, other, amount > 0 ? amount : SlowBytesPerSecond, UntilEnded);
                return Both(Slow, static link => link.Slow(0, 0));
            case Clog:
                world.Network.Clog(machine, other, TimeSpan.FromMilliseconds(amount > 0 ? amount : ClogMilliseconds), UntilEnded);
                return Both(Clog, static link => link.Clog(0, 0));
            case OneWayCut:
                world.Network.Partition(machine, other, PartitionDirection.FirstToSecond);
                return ShareLink(Partition, machine, other, static link => link.SetCut(cut: false));
            default:
                world.Network.Partition(machine, other);
                return Both(Partition, static link => link.SetCut(cut: false));
        }

        Action Both(MachineFaultKind shared, Action<NetworkLink> heal) =>
            ShareLink(shared, machine, other, heal) + ShareLink(shared, other, machine, heal);
    }

    private Action ShareLink(MachineFaultKind kind, Machine from, Machine to, Action<NetworkLink> heal) => Share((kind, from, to), () =>
    {
        world.Trace.Emit(TraceKind.Partition, from, to.Index, text: to.Name);
        heal(world.Network.HostOf(from).LinkTo(world.Network.HostOf(to), world.Network));
    });

    private Action Share(MachineFaultKind kind, Machine machine, Action begin, Action end)
    {
        begin();
        return Share((kind, machine, null), end);
    }

    private Action Share((MachineFaultKind, Machine, Machine?) effect, Action end)
    {
        _active.Add(effect);
        return () =>
        {
            _active.Remove(effect);
            if (!_active.Contains(effect))
            {
                end();
            }
        };
    }
}
