namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>The time limit and thread count for shrinking a failure.</summary>
public sealed record ShrinkOptions
{
    /// <summary>The time limit. When it expires, the search returns the smallest case so far.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The number of candidates that run concurrently, each on its own thread.</summary>
    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <summary>Whether the search ends early enough that the report of its result fits the time limit too.</summary>
    internal bool IncludesReport { get; init; }

    /// <summary>Whether <see cref="Time"/> is a default, which grows if the scenario's programs and servers make each run slow.</summary>
    internal bool FitsRuns { get; init; }

    /// <exception cref="ArgumentOutOfRangeException">A value is out of range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(Time, TimeSpan.Zero, nameof(Time));
        ArgumentOutOfRangeException.ThrowIfLessThan(Jobs, 1, nameof(Jobs));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Jobs, 1024, nameof(Jobs));
    }
}
