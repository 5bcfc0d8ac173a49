namespace SimGraph.Simulation.Kernel;

/// <summary>Runs an action at a virtual time, unless it is disposed first. Unlike a timer, it belongs to no process.</summary>
internal sealed class Alarm : ScheduledEvent, IDisposable
{
    private readonly World _world;
    private readonly Action _action;

    public Alarm(World world, TimeSpan delay, Action action)
    {
        (_world, _action) = (world, action);
        world.Scheduler.Schedule(this, delay.Ticks);
    }

    /// <summary>Waits without a timer of any process, so that no check can take the wait for a leftover.</summary>
    /// <param name="world">The world of the run.</param>
    /// <param name="delay">The time.</param>
    /// <param name="earlyEnd">Ends the wait, without an exception.</param>
    public static async Task WaitAsync(World world, TimeSpan delay, CancellationToken earlyEnd = default)
    {
        var due = new TaskCompletionSource();
        using var alarm = new Alarm(world, delay, () => due.TrySetResult());
        using CancellationTokenRegistration early = earlyEnd.Register(() => due.TrySetResult());
        await due.Task;
    }

    public void Dispose() => _world.Scheduler.Cancel(this);

    protected internal override void Fire() => _action();
}
