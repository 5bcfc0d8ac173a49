namespace SimGraph.Tests.Storage;

/// <summary>
/// The real clock, except that timers of several seconds never fire. These are the default limits for stops and stalls, which a slow
/// machine could reach. A test of such a limit sets a short one.
/// </summary>
internal sealed class ClockWithoutLongTimers : TimeProvider
{
    private static readonly TimeSpan DueTimeMax = TimeSpan.FromSeconds(1);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, dueTime > DueTimeMax ? Timeout.InfiniteTimeSpan : dueTime, period);
}
