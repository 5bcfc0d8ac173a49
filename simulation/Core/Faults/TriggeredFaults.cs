using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>Injects faults at events. A fault at a random time rarely falls between a write and its flush, for instance.</summary>
/// <param name="clock">A clock that faults do not affect.</param>
/// <param name="machines">The machines whose events count; at least one.</param>
/// <param name="scope">Owns the fault tasks. Once it is stopped, no new fault starts.</param>
public sealed class TriggeredFaults(TimeProvider clock, IReadOnlyList<Machine> machines, TaskScope scope)
{
    /// <summary>Starts waiting for the events of a script.</summary>
    /// <param name="script">The faults, in any order.</param>
    /// <param name="inject">Injects a fault into a machine, and completes when the fault has ended.</param>
    public void Start<TKind>(
        IReadOnlyList<TriggeredFault<TKind>> script, Func<TriggeredFault<TKind>, Machine, CancellationToken, Task> inject)
        where TKind : struct, Enum => Start(script, inject, static kind => kind.ToString());

    /// <summary>Names the tasks by <paramref name="keyOf"/>. The schedule of a seed depends on these names.</summary>
    internal void Start<TKind>(
        IReadOnlyList<TriggeredFault<TKind>> script, Func<TriggeredFault<TKind>, Machine, CancellationToken, Task> inject,
        Func<TKind, string> keyOf)
        where TKind : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(script);
        ArgumentNullException.ThrowIfNull(inject);
        foreach (TriggeredFault<TKind> fault in script)
        {
            ArgumentOutOfRangeException.ThrowIfNegative(fault.Machine);
            ArgumentOutOfRangeException.ThrowIfZero(machines.Count);
            IReadOnlyList<Machine> watched = fault.Machine == 0 ? machines : [machines[(fault.Machine - 1) % machines.Count]];
            World world = watched[0].World;
            world.Trace.Triggers.Expect(fault.Event);
            scope.Run($"trigger-{keyOf(fault.Kind)}", async token =>
            {
                await clock.DelayAsync(fault.From, token);
                Machine machine = await world.Trace.Triggers.WhenAsync(fault.Event, fault.Skip, watched, token);
                if (world.OmitsFaults)
                {
                    return;
                }

                world.CountFault("triggered");
                world.Trace.Emit(TraceKind.Fault, machine, fault.Skip, 0, world.Trace.IsRecording ? fault.ToString() : null);
                await inject(fault, machine, token);
            });
        }
    }
}
