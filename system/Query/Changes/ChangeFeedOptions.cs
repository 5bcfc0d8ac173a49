namespace SimGraph.Query;

/// <summary>The limits of a <see cref="ChangeFeed"/>.</summary>
public sealed record ChangeFeedOptions
{
    /// <summary>Maximum queued notices per subscriber; overflow is reported as missed. Default 1,024.</summary>
    public int QueueMax { get; init; } = 1024;

    /// <summary>Maximum concurrent subscribers. Default 1,024.</summary>
    public int SubscribersMax { get; init; } = 1024;

    /// <summary>How long unsubscribing or stopping waits for running handlers. Default 10 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A subscriber misses a queued change once later changes of this size have been published. Default 64 MiB.</summary>
    internal long QueueBytesMax { get; init; } = 64L << 20;

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(QueueMax, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(QueueMax, 1 << 20);
        ArgumentOutOfRangeException.ThrowIfLessThan(SubscribersMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(StopLimit, TimeSpan.Zero);
    }
}
