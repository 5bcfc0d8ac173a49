using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>Injects faults at events. A fault at a random time rarely falls between a write and its flush, for instance.</summary>
/// <param name="clock">A clock that faults do not affect.</param>
/// <param name="machines">The machines whose events count; at least one.</param>
/// <param name="scope">Owns the fault tasks. Once it is stopped, no new fault starts.</param>
public sealed class TriggeredFaults(TimeProvider clock, IReadOnlyList<Machine> machines, TaskScope scope)
{
    /// <summary>
    /// The faults that sweeps may add to the script, on any of the machines and at any moment. By default, the kinds of the script's
    /// triggers that watch all machines.
    /// </summary>
    public IReadOnlyList<MachineFaultKind>? SweptKinds { get; init; }

    /// <summary>Starts waiting for the events of a script.</summary>
    /// <param name="script">The faults, in any order.</param>
    /// <param name="inject">Injects a fault into a machine, and completes when the fault has ended.</param>
    public void Start<TKind>(
        IReadOnlyList<TriggeredFault<TKind>> script, Func<TriggeredFault<TKind>, Machine, CancellationToken, Task> inject)
        where TKind : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(script);
        ArgumentNullException.ThrowIfNull(inject);
        if (script is IReadOnlyList<TriggeredFault<MachineFaultKind>> lines && machines.Count > 0)
        {
            machines[0].World.Sweep.Offer(
                machines, SweptKinds ?? [.. lines.Where(static line => line.Machine == 0).Select(static line => line.Kind)], scope);
        }

        foreach (TriggeredFault<TKind> fault in script)
        {
            ArgumentOutOfRangeException.ThrowIfNegative(fault.Machine);
            ArgumentOutOfRangeException.ThrowIfNegative(fault.Skip);
            ArgumentException.ThrowIfNullOrEmpty(fault.Event);
            ArgumentOutOfRangeException.ThrowIfZero(machines.Count);
            IReadOnlyList<Machine> watched = fault.Machine == 0 ? machines : [machines[(fault.Machine - 1) % machines.Count]];
            World world = watched[0].World;
            if (SweptFaults.SiteOf(fault.Event) is { } site)
            {
                world.Sweep.Arm(site, fault.From, watched, scope, InjectAsync);
                continue;
            }

            world.Trace.Triggers.Expect(fault.Event);
            var trigger = new FaultTrigger(watched) { From = fault.From, Event = fault.Event, Skip = fault.Skip };
            scope.Run($"trigger-{fault.Kind}", token => trigger.PlayAsync(clock, machine => InjectAsync(machine, token), token));

            Task InjectAsync(Machine machine, CancellationToken token)
            {
                if (world.OmitsFaults)
                {
                    return Task.CompletedTask;
                }

                world.CountFault("triggered");
                world.Trace.Emit(TraceKind.Fault, machine, fault.Skip, 0, world.Trace.IsRecording ? fault.ToString() : null);
                return inject(fault, machine, token);
            }
        }
    }
}
