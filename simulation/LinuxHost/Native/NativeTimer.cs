namespace SimGraph.Hosting.Native;

/// <summary>A timer on the monotonic clock of a native program, in nanoseconds and of any length.</summary>
internal sealed class NativeTimer : ITimer
{
    // A timer of the platform lasts at most 49 days.
    private const long StretchMax = 40 * TimeSpan.TicksPerDay;

    private readonly NativeProgram _program;
    private readonly Action _action;
    private readonly ITimer _timer;
    private long _due = NativeProgram.Never;

    public NativeTimer(NativeProgram program, Action action)
    {
        (_program, _action) = (program, action);
        _timer = program.Platform.Clock.CreateTimer(
            static timer => ((NativeTimer)timer!).Fire(), this, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public long Period { get; private set; }

    /// <summary>0 if the timer is off.</summary>
    public long Remaining => _due == NativeProgram.Never ? 0 : Math.Max(1, _due - _program.Now);

    /// <param name="due">A monotonic time, or <see cref="NativeProgram.Never"/>.</param>
    /// <param name="period">0 for a timer that fires once.</param>
    public void Set(long due, long period = 0)
    {
        bool isOn = due != NativeProgram.Never;
        _program.ArmedTimers += (isOn ? 1 : 0) - (_due != NativeProgram.Never ? 1 : 0);
        (_due, Period) = (due, period);
        long ticks = Math.Min(((Remaining - 1) / TimeSpan.NanosecondsPerTick) + 1, StretchMax);
        _timer.Change(isOn ? new TimeSpan(ticks) : Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public bool Change(TimeSpan dueTime, TimeSpan period)
    {
        long due = dueTime < TimeSpan.Zero ? NativeProgram.Never : _program.After(dueTime.Ticks * TimeSpan.NanosecondsPerTick);
        Set(due, Math.Max(0, period.Ticks) * TimeSpan.NanosecondsPerTick);
        return true;
    }

    public void Dispose()
    {
        Set(NativeProgram.Never);
        _timer.Dispose();
    }

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    private void Fire()
    {
        long late = _program.Now - _due;
        Set(late < 0 ? _due : Period > 0 ? _program.After(Period - (late % Period)) : NativeProgram.Never, Period);
        if (late >= 0)
        {
            _action();
        }
    }
}
