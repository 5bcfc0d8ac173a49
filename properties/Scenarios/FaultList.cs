using System.Collections.Immutable;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties;

/// <summary>The faults that a scenario supports. Seeds and recordings depend on their order and on their keys.</summary>
internal sealed class FaultList(ImmutableArray<MachineFaultKind> kinds, params (MachineFaultKind Kind, string Key)[] keys)
{
    public ImmutableArray<MachineFaultKind> Kinds => kinds;

    /// <summary>Identifies the fault in the names of draws and tasks, from which a seed derives its choices.</summary>
    public string KeyOf(MachineFaultKind kind) => Array.Find(keys, known => known.Kind == kind).Key ?? kind.ToString();

    /// <summary>Refuses a plan with a fault that the scenario's checkers do not allow for.</summary>
    public void Require(IEnumerable<MachineFaultKind> planned)
    {
        if (planned.Except(kinds).ToArray() is [_, ..] unsupported)
        {
            throw new NotSupportedException($"this scenario cannot inject the fault {string.Join(", ", unsupported)}");
        }
    }

    /// <summary>Counts a line of the script, and adds it to the trace.</summary>
    public void Report(Machine machine, MachineFaultKind kind, TimeSpan duration, object line)
    {
        World world = machine.World;
        world.CountFault($"script.{kind}");
        world.Trace.Emit(TraceKind.Fault, machine, kinds.IndexOf(kind), duration.Ticks, world.Trace.IsRecording ? line.ToString() : null);
    }
}
