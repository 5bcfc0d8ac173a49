using System.Globalization;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Remembers the faults of a run that can make an operation fail or time out.</summary>
/// <param name="world">The world of the run.</param>
/// <param name="causes">Receives the events of machines.</param>
/// <param name="injected">Called for each fault.</param>
internal sealed class FaultLog(World world, RunCauses causes, Action injected) : HarmfulFaults
{
    private const int EntriesMax = 1 << 14;
    private const int ListedMax = 3;

    private readonly Queue<(Machine Machine, string Kind, TimeSpan At)> _entries = [];

    public static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.000} s");

    /// <summary>Lists the faults of a machine from the last one before a time, and its latest fault. Returns null if it had none.</summary>
    public string? Describe(Machine machine, TimeSpan around)
    {
        var faults = _entries.Where(entry => entry.Machine == machine).ToList();
        int first = Math.Max(0, faults.FindLastIndex(entry => entry.At <= around));
        List<string> texts = [.. faults.Skip(first).Select(static entry => $"{entry.Kind} at {Seconds(entry.At)}")];
        if (texts.Count > ListedMax + 1)
        {
            texts = [.. texts[..ListedMax], $"{texts.Count - ListedMax - 1} more", texts[^1]];
        }

        return texts.Count == 0 ? null : $"faults of {machine.Name}: {string.Join(", ", texts)}";
    }

    public override void OnFault(string kind)
    {
        base.OnFault(kind);
        injected();
    }

    public override void OnEvent(TraceKind kind, Machine? machine, long first, long second)
    {
        string? name = kind switch
        {
            TraceKind.Crash => "crash",
            TraceKind.PowerLoss => "power loss",
            TraceKind.StopRequested => "stop",
            TraceKind.Pause => RunCauses.Pause,

            // A fault is counted, by name, just before its event.
            TraceKind.Fault => Counted,
            _ => null,
        };
        if (machine is null)
        {
            return;
        }

        causes.OnEvent(kind, machine, first, second, name);
        if (name is not null)
        {
            HasFaults = true;
            _entries.Enqueue((machine, name, world.Now));
            if (_entries.Count > EntriesMax)
            {
                _entries.Dequeue();
            }
        }
    }
}
