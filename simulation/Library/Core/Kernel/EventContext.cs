namespace SimGraph.Simulation.Kernel;

/// <summary>
/// The context while a timed event fires, where no task runs. Work that a timer's callback starts belongs to the timer's process. Any other
/// continuation that is queued here has no owner.
/// </summary>
internal sealed class EventContext : SynchronizationContext
{
    private readonly World _world;

    public EventContext(World world, Incarnation? process = null)
    {
        _world = world;
        Process = process;
        SetWaitNotificationRequired();
    }

    /// <summary>The process whose timer fires; null for other events.</summary>
    public Incarnation? Process { get; }

    public override void Post(SendOrPostCallback d, object? state)
    {
        // A machine that demands an await for every call also demands a scope for every task.
        if (Process is { Machine.CallsAreAwaited: false })
        {
            Process.EnsureTimerTask().Post(d, state);
        }
        else
        {
            _world.ReportUnowned("an await inside a timer callback or event");
        }
    }

    public override void Send(SendOrPostCallback d, object? state) =>
        throw new NotSupportedException("an event cannot be entered from outside");

    public override int Wait(IntPtr[] waitHandles, bool waitAll, int millisecondsTimeout) =>
        BlockingWait.Run(_world, limit => WaitHelper(waitHandles, waitAll, limit), millisecondsTimeout);

    public override SynchronizationContext CreateCopy() => this;
}
