namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Limits for the search for a failure's cause.</summary>
internal sealed record CauseOptions
{
    /// <summary>The maximum value of <see cref="Courses"/>.</summary>
    public const int CoursesLimit = 1000;

    /// <summary>The time limit. When it expires, the search returns its results so far.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The number of variants tried from each branch point, and of other seeds tried for each removed fault. More variants reveal rarer
    /// ways to avoid the failure.
    /// </summary>
    public int Courses { get; init; } = 16;

    /// <summary>The number of concurrent runs, each on its own thread.</summary>
    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <exception cref="ArgumentOutOfRangeException">A value is out of range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(Time, TimeSpan.Zero, nameof(Time));
        ArgumentOutOfRangeException.ThrowIfLessThan(Courses, 1, nameof(Courses));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Courses, CoursesLimit, nameof(Courses));
        ArgumentOutOfRangeException.ThrowIfLessThan(Jobs, 1, nameof(Jobs));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Jobs, 1024, nameof(Jobs));
    }
}
