namespace SimGraph.Http.Monitoring;

/// <summary>When the number of live tasks counts as growing.</summary>
public sealed record TaskGrowthOptions
{
    /// <summary>The period of which the lowest sample counts. 1 minute.</summary>
    public TimeSpan Window { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Samples in each window. 6.</summary>
    public int SamplesPerWindow { get; init; } = 6;

    /// <summary>Windows with a new high that raise the alert, and consecutive windows without one that clear it. 10.</summary>
    public int Windows { get; init; } = 10;

    /// <summary>Smallest growth that raises the alert. 100 tasks.</summary>
    public int GrowthMin { get; init; } = 100;

    /// <summary>Throws if an option is out of range.</summary>
    /// <exception cref="ArgumentOutOfRangeException">Names the option.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(SamplesPerWindow, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Window, TimeSpan.FromMilliseconds(SamplesPerWindow));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Window, TimeSpan.FromDays(30));
        ArgumentOutOfRangeException.ThrowIfLessThan(Windows, 2);
        ArgumentOutOfRangeException.ThrowIfLessThan(GrowthMin, 1);
    }
}
