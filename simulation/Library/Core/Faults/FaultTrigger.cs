using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>When a fault begins: at a time, or at an event after it. Waiting for an event takes no step, timer or choice.</summary>
/// <param name="Machines">The machines whose events count; at least one.</param>
internal sealed record FaultTrigger(IReadOnlyList<Machine> Machines)
{
    public TimeSpan From { get; init; }

    /// <summary>See <see cref="Trace.EventTriggers"/>; null if only time triggers the fault.</summary>
    public string? Event { get; init; }

    /// <summary>The number of matching events to ignore first.</summary>
    public int Skip { get; init; }

    /// <summary>Called during each event. Only those for which it returns true count.</summary>
    public Func<bool>? Matches { get; init; }

    /// <summary>Called during the awaited event, before its step continues.</summary>
    public Action? Fired { get; init; }

    /// <summary>If set, the trigger recurs until it is cancelled. Returns the pause before each round.</summary>
    public Func<TimeSpan>? NextPause { get; init; }

    /// <summary>Waits for the trigger and acts. A cancelled wait ends without an exception, because most triggers never fire.</summary>
    /// <param name="clock">A clock that no fault affects.</param>
    /// <param name="act">Receives the machine of the event, or else the first machine.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>False if a wait was cancelled.</returns>
    public async Task<bool> PlayAsync(TimeProvider clock, Func<Machine, Task> act, CancellationToken cancellationToken)
    {
        if (!await clock.TryDelayAsync(From, cancellationToken))
        {
            return false;
        }

        do
        {
            if ((NextPause is not null && !await clock.TryDelayAsync(NextPause(), cancellationToken))
                || await WaitForEventAsync(cancellationToken) is not { } machine)
            {
                return false;
            }

            await act(machine);
        }
        while (NextPause is not null);
        return true;
    }

    /// <summary>Waits for the event without a task, so only <see cref="Fired"/> acts. Returns the action that ends the wait.</summary>
    public Action Arm()
    {
        Func<bool> isAwaited = CountEvents();
        bool hasFired = false;
        return Machines[0].World.Trace.Triggers.Listen(Event!, () => hasFired = hasFired || isAwaited(), Machines);
    }

    private Task<Machine?> WaitForEventAsync(CancellationToken cancellationToken) => Event is null ? Task.FromResult<Machine?>(Machines[0])
        : Machines[0].World.Trace.Triggers.TryWhenAsync(Event, CountEvents(), Machines, cancellationToken);

    /// <summary>Returns a function that is called for each event, and says whether it is the awaited one.</summary>
    private Func<bool> CountEvents()
    {
        int left = Skip;
        return () =>
        {
            if (Matches?.Invoke() == false || left-- > 0)
            {
                return false;
            }

            Fired?.Invoke();
            return true;
        };
    }
}
