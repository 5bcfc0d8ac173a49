// An exception is tolerated if it can be traced to a fault (docs/architecture.md#faults). These classes only observe. They also run on the
// threads of programs, where asking for a hash code would change the hash codes that the program gets later. So they search lists instead
// of dictionaries.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Posix.Faults;

/// <summary>Turns the faults of a run into marks on the connections and programs that they touch.</summary>
internal sealed class RunCauses(World world) : ITraceObserver
{
    public const string Pause = "pause", Stop = "stop", Exit = "exit";
    public const string Refusal = "call.transient-error";

    private const int FaultsMax = 4096;

    // No correct call fails because of these. A triggered fault is counted again under its own kind.
    private static readonly string[] Harmless =
        ["network.partial-read", "network.segmentation", "clock.drift", "clock-drift", "triggered"];

    private readonly List<ProgramCauses?> _programs = [];
    private readonly List<FaultMark> _faults = [];
    private string? _counted;

    /// <summary>Occurs for each fault that is counted, also for a harmless one.</summary>
    public event Action? Counted;

    /// <summary>Occurs for each event of a fault that can make an operation fail or time out.</summary>
    public event Action<FaultMark>? Injected;

    /// <summary>Whether there has been such a fault.</summary>
    public bool HasFaults { get; private set; }

    /// <summary>Whether the end of any process explains the errors of its clients. Otherwise the caller decides for each exit.</summary>
    public bool MarksExits { get; init; }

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

    public void OnFault(string kind)
    {
        _counted = Harmless.Contains(kind) ? null : kind;
        HasFaults |= _counted is not null;
        Counted?.Invoke();
    }

    public void OnEvent(TraceKind kind, Machine? machine, long first, long second)
    {
        if (machine is null)
        {
            return;
        }

        string? name = kind switch
        {
            TraceKind.Crash => "crash",
            TraceKind.PowerLoss => "power loss",
            TraceKind.StopRequested => Stop,
            TraceKind.Pause => Pause,

            // A fault is counted, by name, just before its event.
            TraceKind.Fault => _counted,
            _ => null,
        };
        FaultMark? fault = name is null ? null : Add(name, machine, second);
        Mark(kind, machine, first, second, fault);
        if (fault is not null)
        {
            HasFaults = true;
            Injected?.Invoke(fault);
        }
    }

    private void Mark(TraceKind kind, Machine machine, long first, long second, FaultMark? fault)
    {
        switch (kind)
        {
            case TraceKind.Boot:
                ProgramCauses previous = Of(machine);
                _programs[machine.Index] = new ProgramCauses(this, machine, previous);
                break;
            case TraceKind.Crash or TraceKind.PowerLoss or TraceKind.StopRequested or TraceKind.Exit or TraceKind.Abort:
                Of(machine).EndedBy = fault ?? Of(machine).EndedBy ?? (MarksExits ? Add(Exit, machine) : null);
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
            case TraceKind.Fault
                when fault?.Kind is "network.reset" or "network.half-open" or "network.silence" or "network.lost-in-flight":
                MarkConnections(machine, fault, second);
                break;
            case TraceKind.Fault when fault?.Kind == "machine.starvation":
                Of(machine).Delays.Add(fault, world.Now, world.Now + new TimeSpan(second));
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
