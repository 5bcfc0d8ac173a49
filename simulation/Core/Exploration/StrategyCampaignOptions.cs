using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Exploration;

/// <summary>The strategy, seeds and limits of a strategy campaign.</summary>
public sealed record StrategyCampaignOptions
{
    /// <summary>One of <see cref="StrategyCatalog.Names"/>, or <see cref="StrategyCatalog.Portfolio"/>.</summary>
    public string Strategy { get; init; } = StrategyCatalog.Portfolio;

    /// <summary>Bounds of the strategies.</summary>
    public StrategyOptions Bounds { get; init; } = new();

    /// <summary>
    /// The bound on preemptions at which <c>dfs</c> ends. A campaign that ends before it is inconclusive. Null, the default, raises the
    /// bound until another limit is reached.
    /// </summary>
    public int? Preemptions { get; init; }

    /// <summary>One of <see cref="Profiles"/>.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>The first seed; each further run uses the next one.</summary>
    public ulong FromSeed { get; init; } = 1;

    /// <summary>The total number of runs across all strategies; null for no limit.</summary>
    public long? Seeds { get; init; }

    /// <summary>The real time after which no new run starts; null for no limit.</summary>
    public TimeSpan? Time { get; init; }

    /// <summary>Whether the campaign continues after a violation.</summary>
    public bool KeepGoing { get; init; }

    /// <summary>The folder for artifacts, with a subfolder for each strategy; null to save none.</summary>
    public string? ArtifactFolder { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentException">A value is out of its range.</exception>
    public void Validate()
    {
        Profiles.Check(Profile);
        Bounds.Validate();
        if (Strategy != StrategyCatalog.Portfolio && !StrategyCatalog.Names.Contains(Strategy))
        {
            throw new ArgumentException(
                $"there is no strategy '{Strategy}'; there are: {string.Join(", ", StrategyCatalog.Names)}, {StrategyCatalog.Portfolio}",
                nameof(Strategy));
        }

        if (Preemptions is { } preemptions)
        {
            ArgumentOutOfRangeException.ThrowIfNegative(preemptions, nameof(Preemptions));
            if (Strategy is not (StrategyCatalog.DepthFirst or StrategyCatalog.Portfolio))
            {
                throw new ArgumentException($"only dfs has a bound on preemptions, and the strategy is {Strategy}", nameof(Preemptions));
            }
        }

        if (Seeds is { } seeds)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(seeds, 1, nameof(Seeds));
            if (FromSeed > ulong.MaxValue - (ulong)seeds)
            {
                throw new ArgumentException($"{seeds} seeds from {FromSeed} go beyond the largest seed", nameof(Seeds));
            }
        }

        if (Time is { } time)
        {
            ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero, nameof(Time));
        }
    }
}
