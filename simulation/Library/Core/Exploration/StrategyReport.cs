using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Exploration;

/// <summary>The results of one strategy in a campaign.</summary>
internal sealed record StrategyReport
{
    /// <summary>The strategy's name.</summary>
    public required string Name { get; init; }

    /// <summary>The number of runs, one per schedule.</summary>
    public required long Runs { get; init; }

    /// <summary>Steps of all runs.</summary>
    public required long Steps { get; init; }

    /// <summary>Whether the strategy has run every schedule within its bounds.</summary>
    public required bool Exhausted { get; init; }

    /// <summary>Whether a bound made the strategy skip alternatives.</summary>
    public required bool CameToBound { get; init; }

    /// <summary>The bound that <c>dfs</c> has finished; null for the other strategies, which only sample.</summary>
    public ScheduleCoverage? Coverage { get; init; }

    /// <summary>Violations by class and name, in order of their first runs.</summary>
    public IReadOnlyList<ViolationGroup> Findings { get; init; } = [];

    /// <summary>The number of runs that the strategy needed for its first finding; null if it has none.</summary>
    public long? FirstFailure { get; init; }

    /// <summary>Combined hash of all runs, in order.</summary>
    public required ulong Hash { get; init; }
}
