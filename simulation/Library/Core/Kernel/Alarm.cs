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

    public void Dispose() => _world.Scheduler.Cancel(this);

    protected internal override void Fire() => _action();
}
