namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>The seeds, profile and limits of a guided campaign.</summary>
public sealed record GuidedOptions
{
    /// <summary>One of <see cref="Profiles"/>.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>The first fresh seed. Later fresh seeds are consecutive, and all other randomness is derived from it.</summary>
    public ulong FromSeed { get; init; } = 1;

    /// <summary>The number of runs; null for no limit.</summary>
    public long? Runs { get; init; }

    /// <summary>The real time after which no new run starts; null for no limit.</summary>
    public TimeSpan? Time { get; init; }

    /// <summary>Ends the campaign after this many consecutive runs without a new pair; null for no limit.</summary>
    public long? FlatRuns { get; init; }

    /// <summary>The percentage of runs with fresh seeds; the rest are variants of runs that added coverage. Default 30.</summary>
    public int FreshPercent { get; init; } = 30;

    /// <summary>The number of concurrent runs, each on its own thread. It does not affect the result for a given number of runs.</summary>
    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <summary>Whether the campaign continues after a violation.</summary>
    public bool KeepGoing { get; init; }

    /// <summary>The folder for the artifacts of failed runs; null to save none.</summary>
    public string? ArtifactFolder { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentException">A value is out of its range.</exception>
    public void Validate()
    {
        Profiles.Check(Profile);
        ArgumentOutOfRangeException.ThrowIfLessThan(Jobs, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Jobs, 1024);
        ArgumentOutOfRangeException.ThrowIfLessThan(FreshPercent, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(FreshPercent, 100);
        ArgumentOutOfRangeException.ThrowIfLessThan(Runs ?? 1, 1, nameof(Runs));
        ArgumentOutOfRangeException.ThrowIfLessThan(FlatRuns ?? 1, 1, nameof(FlatRuns));
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(Time ?? TimeSpan.MaxValue, TimeSpan.Zero, nameof(Time));
    }
}
