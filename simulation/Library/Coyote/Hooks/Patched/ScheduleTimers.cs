using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Backs each timer of .NET, and so each delay and timeout, with a timer of the schedule's clock.</summary>
internal sealed class ScheduleTimers(Schedule schedule)
{
    private const string FileWatcher = "Microsoft.Extensions.FileProviders.Physical.PhysicalFilesWatcher";

    private readonly Dictionary<object, ITimer> _timers = new(ReferenceEqualityComparer.Instance);

    internal bool? Change(object timer, uint dueMilliseconds, uint periodMilliseconds)
    {
        if (RuntimeTimers.StaysReal(timer))
        {
            return null;
        }

        if (RuntimeTimers.OwnerOf(timer)?.FullName == FileWatcher)
        {
            return true;
        }

        Delete(timer);
        object? state = RuntimeTimers.StateOf(timer);
        var source = new ScheduleTimer(timer, RuntimeTimers.CallbackOf(timer), state, StepLog.TimerPlace)
        {
            IsOfDotNet = IdleTimers.IsOfDotNet(timer, state),
        };
        ITimer backing = _timers[timer] = schedule.Time.CreateTimer(() => Fire(source), schedule.Time.LongestStall, source);
        schedule.Tasks.Watch?.Note((timer, source.Callback, state), () => schedule.Time.IsSet(timer));
        return backing.Change(RuntimeTimers.TimeOf(dueMilliseconds), RuntimeTimers.TimeOf(periodMilliseconds));
    }

    internal void Delete(object timer)
    {
        _timers.Remove(timer, out ITimer? backing);
        backing?.Dispose();
    }

    private static void Fire(ScheduleTimer source)
    {
        ScheduleThread.Current?.Work = (source.Timer, source.Callback.Target);
        ScheduleThread.Current?.IsForProcess = source.BelongsToProcess;
        RuntimeTimers.MarkQueued(source.Timer);
        LocalPoolQueue.Execute(source.Timer);
    }
}
