using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Trace;

/// <summary>Notices the faults of a run that can make an operation fail or time out.</summary>
internal class HarmfulFaults : ITraceObserver
{
    // No correct call fails because of these. A triggered fault is counted again under its own kind.
    private static readonly string[] Harmless =
        ["network.partial-read", "network.segmentation", "clock.drift", "clock-drift", "triggered"];

    // The machines whose present process has made a call, or has had a fault of its own.
    private readonly HashSet<Machine> _exposed = [];

    /// <summary>Whether there has been such a fault, or a process has been told to stop or has ended.</summary>
    public bool HasFaults { get; set; }

    /// <summary>Also receives the faults and events.</summary>
    public ITraceObserver? Next { get; set; }

    /// <summary>The kind of the latest fault; null if it was harmless.</summary>
    protected string? Counted { get; private set; }

    public virtual void OnFault(string kind)
    {
        Counted = Harmless.Contains(kind) ? null : kind;
        HasFaults |= Counted is not null;
        Next?.OnFault(kind);
    }

    public virtual void OnEvent(TraceKind kind, Machine? machine, long first, long second)
    {
        HasFaults |= kind
            is TraceKind.Crash or TraceKind.PowerLoss or TraceKind.StopRequested or TraceKind.Pause or TraceKind.Exit or TraceKind.Abort;
        if (machine is not null && kind is TraceKind.Boot or TraceKind.Connect or TraceKind.Fault)
        {
            _ = kind == TraceKind.Boot ? _exposed.Remove(machine) : _exposed.Add(machine);
        }

        Next?.OnEvent(kind, machine, first, second);
    }

    /// <summary>Whether a fault can have failed a file or an outgoing connection of the machine's present process.</summary>
    public bool MayHaveBroken(Machine machine) => _exposed.Contains(machine);
}
