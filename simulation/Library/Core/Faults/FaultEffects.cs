using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Begins the faults that leave a process alive, and returns the actions that end them. An effect that several faults share ends with the
/// last of them, so a short fault never heals a long one.
/// </summary>
internal sealed class FaultEffects(World world)
{
    public static readonly Action Nothing = static () => { };

    private const int SlowBytesPerSecond = 2_000;
    private const int BloatedBytesPerSecond = 256 * 1024;
    private const int ClogMilliseconds = 1_000;
    private static readonly TimeSpan UntilHealed = TimeSpan.FromDays(36_500);

    // A subject is a process, machine, disk, link or the name service. Only lookups use this dictionary, so its order does not matter.
    private readonly Dictionary<(MachineFaultKind Kind, object Subject), (int Faults, TimeSpan Until)> _active = [];

    /// <exception cref="NotSupportedException">The kind needs the programs of a scenario or a hosted system.</exception>
    public Action Begin(Fault fault, Machine machine)
    {
        SimulatedNetwork network = world.Network;
        return fault.Kind switch
        {
            Pause or Suspend or Starve => machine.Process is { } process ? BeginInProcess(fault, process) : Nothing,
            CutOff => Shared(machine, () => network.CutAll(machine), () => network.Reconnect(machine)),
            Partition or OneWayCut or Split or CutFromPeers or Slow or Clog or Bufferbloat =>
                fault.Others.Where(other => other != machine).Aggregate(Nothing, (end, other) => end + BeginOnLink(fault, machine, other)),
            ResetConnections => Instant(() => network.ResetConnections(machine)),
            LoseInFlight => Instant(() => network.LoseInFlight(machine)),
            DnsFailure => Shared(network.Names, () => network.Names.IsFailing = true, () => network.Names.IsFailing = false),
            DnsStall => Shared(network.Names, () => network.Names.Latency = Timeout.InfiniteTimeSpan, network.Names.EndStall),
            ClockJump => Jump(machine, TimeSpan.FromMilliseconds(fault.Amount)),
            ClockDrift => Shared(machine, () => machine.Clock.SetDrift(machine, fault.Amount), () => machine.Clock.SetDrift(machine, 0)),
            _ => BeginOnDisk(fault, machine.Disk),
        };

        Action Shared(object subject, Action begin, Action end) => Share(fault, fault.Kind, subject, _ => begin(), end);
    }

    /// <summary>Spares the sockets within a machine, through which libraries such as NetMQ connect their own threads.</summary>
    public Action ResetRemoteConnections(Machine machine) => Instant(() => world.Network.ResetConnections(machine, sparesLocal: true));

    /// <summary>Adds a fault to an effect, and returns the action that removes it.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="kind">Identifies the effect, together with the subject.</param>
    /// <param name="subject">What is affected.</param>
    /// <param name="begin">Receives the time that the longest fault of this effect has left.</param>
    /// <param name="end">Called when the last fault is removed.</param>
    public Action Share(Fault fault, MachineFaultKind kind, object subject, Action<TimeSpan>? begin, Action end)
    {
        (MachineFaultKind, object) key = (kind, subject);
        (int faults, TimeSpan until) = _active.GetValueOrDefault(key);
        var left = TimeSpan.FromTicks(Math.Max((until - world.Now).Ticks, TimeOf(fault).Ticks));
        _active[key] = (fault.IsDetached ? faults : faults + 1, world.Now + left);
        begin?.Invoke(left);
        return () =>
        {
            _active[key] = _active[key] with { Faults = _active[key].Faults - 1 };
            if (_active[key].Faults == 0)
            {
                _active.Remove(key);
                end();
            }
        };
    }

    private static TimeSpan TimeOf(Fault fault) => fault.Duration is { } time && time < UntilHealed ? time : UntilHealed;

    private static Action Instant(Action begin)
    {
        begin();
        return Nothing;
    }

    private static Action Jump(Machine machine, TimeSpan by)
    {
        machine.Clock.Jump(machine, by);
        return () => machine.Clock.Jump(machine, -by);
    }

    private Action BeginInProcess(Fault fault, Incarnation process)
    {
        return fault.Kind switch
        {
            Pause => Share(fault, Pause, process, _ => process.Machine.Pause(), Resume),
            Suspend => Share(fault, Pause, process, _ => process.Machine.Suspend(), Resume),
            _ when fault.Task is { } task => Instant(() => process.Starve(task, TimeOf(fault))),
            _ => Instant(() => process.Starve(StarvedWork.Drawn(process, fault.Amount), TimeOf(fault))),
        };

        // The next process of the machine may have a pause of its own.
        void Resume()
        {
            if (process.IsAlive)
            {
                process.Machine.Resume();
            }
        }
    }

    private Action BeginOnDisk(Fault fault, SimulatedDisk disk)
    {
        return fault.Kind switch
        {
            DiskFull => Share(fault, DiskFull, disk, disk.FillFor, () => disk.FillFor(TimeSpan.Zero)),
            DiskStall => Share(fault, DiskStall, disk, left => disk.StallFor(TimeSpan.FromTicks(Math.Max(1, left.Ticks))), disk.EndStalls),
            DeleteFiles => Instant(() => disk.DeleteAny(fault.Amount)),
            FailedDiskCall => Instant(disk.FailLatestCall),
            SlowDiskCall => Instant(() => disk.DelayLatestCall(TimeOf(fault))),
            ReadError => FailAll(ReadError, DiskFaultKind.ReadError),
            FailingDevice or StorageOutage => FailAll(FailingDevice, DiskFaultKind.FailedFlush),
            WriteError => FailNext(DiskFaultKind.WriteError),
            FailedFlush => FailNext(DiskFaultKind.FailedFlush),
            _ => throw new NotSupportedException($"this scenario cannot inject the fault {fault.Kind}"),
        };

        Action FailAll(MachineFaultKind kind, DiskFaultKind error) =>
            Share(fault, kind, disk, _ => disk.FailFromNowOn(error), () => disk.StopFailing(error));

        Action FailNext(DiskFaultKind error) => Share(fault, fault.Kind, disk, _ => disk.FailNext(error), () => disk.CancelNext(error));
    }

    private Action BeginOnLink(Fault fault, Machine machine, Machine other)
    {
        SimulatedNetwork network = world.Network;
        (NetworkLink outbound, NetworkLink inbound) = (network.LinkBetween(machine, other), network.LinkBetween(other, machine));
        bool isReported = false;
        switch (fault.Kind)
        {
            case Slow:
                int rate = fault.Amount > 0 ? fault.Amount : SlowBytesPerSecond;
                return Both(Slow, left => network.Slow(machine, other, rate, left), static link => link.Slow(0, 0));
            case Bufferbloat:
                return Both(
                    Bufferbloat, left => network.Bloat(machine, other, BloatedBytesPerSecond, left), static link => link.Slow(0, 0));
            case Clog:
                var latency = TimeSpan.FromMilliseconds(fault.Amount > 0 ? fault.Amount : ClogMilliseconds);
                return Both(Clog, left => network.Clog(machine, other, latency, left), static link => link.Clog(0, 0));
            case OneWayCut:
                NetworkLink cut = fault.IsInbound ? inbound : outbound;
                PartitionDirection direction = fault.IsInbound ? PartitionDirection.SecondToFirst : PartitionDirection.FirstToSecond;
                return Share(fault, Partition, cut, _ => network.Partition(machine, other, direction), () => Repair(cut));
            default:
                return Both(Partition, _ => network.Partition(machine, other), Repair);
        }

        Action Both(MachineFaultKind kind, Action<TimeSpan> begin, Action<NetworkLink> end) =>
            Share(fault, kind, outbound, begin, () => end(outbound)) + Share(fault, kind, inbound, begin: null, () => end(inbound));

        void Repair(NetworkLink link)
        {
            if (!isReported)
            {
                world.Trace.Emit(TraceKind.Partition, machine, other.Index, text: other.Name);
                isReported = true;
            }

            link.SetCut(cut: false);
        }
    }
}
