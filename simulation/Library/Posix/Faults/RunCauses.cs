// An exception is tolerated if it can be traced to a fault (docs/architecture.md#faults). These classes only observe. They also run on the
// threads of programs, where asking for a hash code would change the hash codes that the program gets later. So they search lists instead
// of dictionaries.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Posix.Faults;

/// <summary>Turns the faults of a run into marks on the connections and programs that they touch.</summary>
internal sealed class RunCauses(World world)
{
    public const string Pause = "pause";
    public const string Refusal = "call.transient-error";

    private const int FaultsMax = 4096;

    private readonly List<ProgramCauses?> _programs = [];
    private readonly List<FaultMark> _faults = [];

    /// <summary>Null while the run has had no fault.</summary>
    public FaultMark? Latest => _faults is [.., var last] ? last : null;

    /// <summary>Returns the state of the machine's latest program.</summary>
    public ProgramCauses Of(Machine machine)
    {
        while (_programs.Count <= machine.Index)
        {
            _programs.Add(null);
        }

        return _programs[machine.Index] ??= new ProgramCauses(this, machine, previous: null);
    }

    public FaultMark? FindLast(Predicate<FaultMark> matches) => _faults.FindLast(matches);

    public FaultMark? FindLast(Machine machine, string kind) => FindLast(fault => fault.Machine == machine && fault.IsOf(kind));

    /// <summary>Returns the latest fault that can delay the bytes of a connection between two machines.</summary>
    public FaultMark? FindOnLink(Machine first, Machine second, int connection) => first == second ? null : FindLast(fault =>
        (fault.Machine == first || fault.Machine == second) && fault.Kind switch
        {
            "network.partition.one-way" or "network.partition.two-way" =>
                fault.Detail >> 2 == (fault.Machine == first ? second : first).Index,
            "network.stall" => fault.Detail == connection,
            _ => fault.Kind is "network.partition.isolation" or "network.clog" or "network.slow-link" or "power loss" or "dead-address",
        });

    /// <summary>Records the fault of the latest event.</summary>
    public FaultMark Add(string kind, Machine machine, long detail = 0)
    {
        if (_faults.Count == FaultsMax)
        {
            _faults.RemoveRange(0, FaultsMax / 2);
        }

        _faults.Add(new FaultMark(kind, machine, world.Trace.LastNumber, world.Now) { Id = (Latest?.Id ?? 0) + 1, Detail = detail });
        return _faults[^1];
    }

    /// <summary>Receives each event of a machine, with the name of its fault if it is one.</summary>
    public void OnEvent(TraceKind kind, Machine machine, long first, long second, string? name)
    {
        FaultMark? fault = name is null ? null : Add(name, machine, second);
        switch (kind)
        {
            case TraceKind.Boot:
                ProgramCauses previous = Of(machine);
                _programs[machine.Index] = new ProgramCauses(this, machine, previous);
                break;
            case TraceKind.Crash or TraceKind.PowerLoss or TraceKind.StopRequested or TraceKind.Exit:
                Of(machine).EndedBy = fault ?? Of(machine).EndedBy;
                MarkConnections(machine, Of(machine).EndedBy, id: 0);
                break;
            case TraceKind.Pause:
                Of(machine).Delays.Begin(fault!, world.Now);
                break;
            case TraceKind.Resume:
                Of(machine).Delays.End(Pause, world.Now);
                break;
            case TraceKind.ClockJump when machine.IsOn && first > 0:
                Of(machine).ClockJump = Add("clock.jump", machine);
                break;
            case TraceKind.Fault when name is "network.reset" or "network.half-open" or "network.silence" or "network.lost-in-flight":
                MarkConnections(machine, fault, second);
                break;
            case TraceKind.Fault when fault?.IsOf("network.datagram") == true:
                Of(machine).OnLocalError(fault);
                break;
        }
    }

    // The id 0 stands for all connections to other machines.
    private void MarkConnections(Machine machine, FaultMark? fault, long id)
    {
        foreach (SimulatedConnection end in world.Network.HostOf(machine).SnapshotEnds())
        {
            if (end.Id == id || (id == 0 && end.Outgoing.Receiver.Host != end.Host))
            {
                end.BrokenBy ??= fault;
                end.Outgoing.Receiver.BrokenBy ??= fault;
            }
        }
    }
}
