using SimGraph.Posix.Causes;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Leaks;

namespace SimGraph.Simulation.Interception.Time;

/// <summary>Backs each timer of .NET with a simulated timer. Its callback is a step, as it would be a work item of the pool.</summary>
internal sealed class ProcessTimers
{
    private readonly Dictionary<object, SimulatedTimer> _timers = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<object, TimerStart> _starts = new(ReferenceEqualityComparer.Instance);

    public void Change(Incarnation process, object timer, uint dueMilliseconds, uint periodMilliseconds)
    {
        if (!_timers.TryGetValue(timer, out SimulatedTimer? simulated))
        {
            object? state = RuntimeTimers.StateOf(timer);
            bool belongsToProcess = process.World.Scheduler.Current is { BelongsToProcess: true };
            _timers[timer] = simulated =
                new SimulatedTimer(process, _ => Fire(belongsToProcess ? process.EnsureOwnTask() : process.EnsureTimerTask(), timer), state)
            {
                IsHousekeeping = belongsToProcess ? static () => true
                    : IdleTimers.IsOfDotNet(timer, state) ? () => !IdleTimers.CallsUser(state) : null,
                Source = (timer, RuntimeTimers.CallbackOf(timer), state),
            };
        }

        _starts[timer] = InterceptedRun.Current.ProcessOf(process).Trails.OnTimerSet();
        simulated.Change(RuntimeTimers.TimeOf(dueMilliseconds), RuntimeTimers.TimeOf(periodMilliseconds));
    }

    public void Delete(object timer)
    {
        _timers.Remove(timer, out SimulatedTimer? simulated);
        _starts.Remove(timer);
        simulated?.Dispose();
    }

    private void Fire(SimulatedTask owner, object timer)
    {
        InterceptedRun.Current.Process.Trails.OnTimerFired(_starts[timer], RuntimeTimers.StateOf(timer));
        RuntimeTimers.MarkQueued(timer);
        ProcessPool.Current.QueueTimer(owner, timer);
    }
}
