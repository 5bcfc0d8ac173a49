namespace SimGraph.Simulation.Exploration;

/// <summary>
/// The real time that counts against the limit of a search. It stands still while processes start and code is compiled, which would
/// otherwise use up a short limit on a busy machine. Not thread-safe.
/// </summary>
/// <param name="time">The source of real time.</param>
/// <param name="startUpMax">The longest that one start-up stops the clock, so that a search also ends if its first run hangs.</param>
internal sealed class SearchClock(TimeProvider time, TimeSpan startUpMax)
{
    private readonly long _createdAt = time.GetTimestamp();
    private TimeSpan _excluded;
    private TimeSpan? _stopsAt;

    public TimeSpan Elapsed
    {
        get
        {
            TimeSpan now = Now;
            return now - _excluded - StoppedUntil(now);
        }
    }

    private TimeSpan Now => time.GetElapsedTime(_createdAt);

    /// <param name="searchTime">How much of the time until <see cref="EndStartUp"/> is spent searching, and so does count.</param>
    public void BeginStartUp(TimeSpan searchTime = default) => _stopsAt = Now + searchTime;

    /// <summary>Does nothing outside of a start-up.</summary>
    public void EndStartUp()
    {
        _excluded += StoppedUntil(Now);
        _stopsAt = null;
    }

    private TimeSpan StoppedUntil(TimeSpan now) =>
        _stopsAt is { } begin ? new TimeSpan(Math.Clamp((now - begin).Ticks, 0, startUpMax.Ticks)) : TimeSpan.Zero;
}
