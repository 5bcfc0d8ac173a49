namespace SimGraph.Http.Monitoring;

/// <summary>The thresholds at which the number of live tasks counts as growing.</summary>
public sealed record TaskGrowthOptions
{
    /// <summary>The length of a window; only its lowest sample counts. Default 1 minute.</summary>
    public TimeSpan Window { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Samples per window. Default 6.</summary>
    public int SamplesPerWindow { get; init; } = 6;

    /// <summary>
    /// The number of windows with a new high that raises the alert, and of consecutive windows without one that clears it. Default 10.
    /// </summary>
    public int Windows { get; init; } = 10;

    /// <summary>The smallest growth that raises the alert. Default 100 tasks.</summary>
    public int GrowthMin { get; init; } = 100;

    /// <summary>Throws if an option is out of range.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The exception names the invalid option.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(SamplesPerWindow, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Window, TimeSpan.FromMilliseconds(SamplesPerWindow));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Window, TimeSpan.FromDays(30));
        ArgumentOutOfRangeException.ThrowIfLessThan(Windows, 2);
        ArgumentOutOfRangeException.ThrowIfLessThan(GrowthMin, 1);
    }
}
