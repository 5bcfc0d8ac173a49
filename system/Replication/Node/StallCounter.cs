namespace SimGraph.Replication.Node;

/// <summary>Measures how long work has waited without progress. It counts ticks, so that a pause of the process is no stall.</summary>
internal sealed class StallCounter
{
    private ulong? _stalledAt;
    private long _ticks;

    /// <summary>Returns the length of the current stall, in ticks.</summary>
    /// <param name="ticks">The ticks since the last call.</param>
    /// <param name="hasWork">Whether any work is waiting or running.</param>
    /// <param name="progress">A number that changes whenever work is completed.</param>
    public long Observe(int ticks, bool hasWork, ulong progress)
    {
        _ticks = hasWork && _stalledAt == progress ? _ticks + ticks : 0;
        _stalledAt = hasWork ? progress : null;
        return _ticks;
    }
}
