using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Backs each timer of .NET, and so each delay and timeout, with a timer of the schedule's clock.</summary>
internal sealed class ScheduleTimers(Schedule schedule)
{
    private readonly Dictionary<object, ITimer> _timers = new(ReferenceEqualityComparer.Instance);

    /// <summary>The finalizer would stop a forgotten timer at a moment that no trace can repeat.</summary>
    internal static object? Hold(object holder)
    {
#pragma warning disable CA1816 // The object is the runtime's.
        GC.SuppressFinalize(holder);
#pragma warning restore CA1816
        return null;
    }

    internal object? Change(object timer, uint dueMilliseconds, uint periodMilliseconds)
    {
        if (InterceptedTimers.StaysReal(timer))
        {
            return null;
        }

        if (InterceptedTimers.WatchesFiles(timer))
        {
            return PatchedCalls.Done;
        }

        // A library's own timers, such as those that clean caches, may outlive the test.
        Delete(timer);
        ITimer backing = _timers[timer] = schedule.Time.CreateTimer(() => Fire(timer), schedule.Time.LongestStall, StepLog.TimerPlace);
        return backing.Change(InterceptedTimers.TimeOf(dueMilliseconds), InterceptedTimers.TimeOf(periodMilliseconds));
    }

    internal object? Delete(object timer)
    {
        _timers.Remove(timer, out ITimer? backing);
        backing?.Dispose();
        return null;
    }

    private static void Fire(object timer)
    {
        InterceptedTimers.MarkQueued(timer);
        LocalPoolQueue.Execute(timer);
    }
}
