namespace SimGraph.Tests.Storage;

/// <summary>
/// The real clock, except that timers longer than a second never fire. Such timers are the default stop and stall timeouts, which a slow
/// machine could reach. A test of such a timeout sets a short one.
/// </summary>
internal sealed class ClockWithoutLongTimers : TimeProvider
{
    private static readonly TimeSpan DueTimeMax = TimeSpan.FromSeconds(1);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, dueTime > DueTimeMax ? Timeout.InfiniteTimeSpan : dueTime, period);
}
