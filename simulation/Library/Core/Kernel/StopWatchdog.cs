namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Reports a leak when a graceful stop times out. Paused time does not count, because the process cannot make progress then.
/// </summary>
internal sealed class StopWatchdog : ScheduledEvent, IDisposable
{
    private readonly World _world;
    private readonly Incarnation _process;
    private readonly TimeSpan _timeout;
    private readonly long _startedAt;
    private readonly long _pausedBefore;
    private readonly TimeSpan _extensionBefore;

    public StopWatchdog(World world, Incarnation process, TimeSpan timeout)
    {
        _world = world;
        _process = process;
        _timeout = timeout;
        _startedAt = world.Scheduler.NowTicks;
        _pausedBefore = process.Machine.PausedTicks;
        _extensionBefore = process.StopExtension;
        world.Scheduler.Schedule(this, timeout.Ticks);
    }

    public void Dispose() => _world.Scheduler.Cancel(this);

    protected internal override void Fire()
    {
        if (!_process.IsAlive)
        {
            return;
        }

        long paused = _process.Machine.PausedTicks - _pausedBefore;
        TimeSpan timeout = _timeout + (_process.StopExtension - _extensionBefore);
        long remaining = timeout.Ticks - (_world.Scheduler.NowTicks - _startedAt - paused);
        if (remaining > 0 || _process.Machine.IsPaused)
        {
            _world.Scheduler.Schedule(this, Math.Max(remaining, TimeSpan.TicksPerSecond));
        }
        else if (_process.IsNative || (_process is { IsBuilt: true, Machine.Supervision: not Supervision.None }
            && _world.Interceptor!.IsDisturbed(_process, _timeout)))
        {
            // As in a container engine. The timeouts of a database server are no finding about its clients, and neither is the wait of
            // a supervised program for a peer that another fault has cut off.
            _process.Machine.Crash();
        }
        else
        {
            string machine = _process.Machine.Name;
            string statement = $"did not stop within {timeout.TotalSeconds:0.###} virtual seconds";
            CodeFrame? place = Leaks.HangPlace.Of(_process, static task => task.Path is "main" or "thread");
            _world.Fail(new Violation(ViolationClass.Leak, "leak.stop-too-slow", statement) { Machine = machine, Thrower = place }
                .WithSubject(machine).With(SectionKind.Tasks, $"alive: {GracefulExit.DescribeAlive(_process)}"));
        }
    }
}
