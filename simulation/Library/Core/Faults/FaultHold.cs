using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Keeps the faults of a run as they are. The tasks that begin and end faults do not run, and there are no random faults. Delays, such as a
/// stalled disk, still end on time.
/// </summary>
internal sealed class FaultHold(World world)
{
    /// <summary>The scope of the harness that owns the fault tasks.</summary>
    public const string Scope = "faults";

    private readonly StarvedWork _tasks = StarvedWork.Named(Scope);
    private Starvation? _starvation;
    private TimeSpan _since;

    public bool IsActive => _starvation is not null;

    /// <summary>How long the current hold has lasted; zero if there is none.</summary>
    public TimeSpan Duration => IsActive ? world.Now - _since : TimeSpan.Zero;

    public bool Holds(SimulatedTask? task) =>
        IsActive && task?.Incarnation.Machine == world.Harness && _tasks.Takes(task, state: null, followsRead: false);

    public void Set(bool isActive)
    {
        if (isActive == IsActive)
        {
            return;
        }

        world.Trace.Emit(TraceKind.Phase, null, isActive ? 1 : 0, 0, isActive ? "faults held until there is progress" : "faults continue");
        if (isActive)
        {
            world.Count("faults.held");
            _since = world.Now;
            _starvation = world.Harness.Process!.Hold(_tasks);
        }
        else
        {
            world.Count("faults.held-milliseconds", (long)Duration.TotalMilliseconds);
            _starvation!.End();
            _starvation = null;
        }
    }
}
