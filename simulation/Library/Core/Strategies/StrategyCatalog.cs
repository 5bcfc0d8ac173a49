using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Strategies;

/// <summary>The strategies, by name.</summary>
internal static class StrategyCatalog
{
    /// <summary>The name that selects all strategies in rotation.</summary>
    public const string Portfolio = "portfolio";

    /// <summary>
    /// The basic form of partial-order sampling, which <c>run</c> uses: each continuation gets a fixed random priority when it becomes
    /// ready.
    /// </summary>
    public const string BasicPos = "basic-pos";

    /// <summary>The name of <see cref="RandomWalk"/>.</summary>
    public const string RandomWalkName = "random-walk";

    /// <summary>The name of <see cref="PriorityChangePoints"/>.</summary>
    public const string Pct = "pct";

    /// <summary>The name of <see cref="FairPriorityChangePoints"/>.</summary>
    public const string FairPct = "fair-pct";

    /// <summary>The name of <see cref="PartialOrderSampling"/>.</summary>
    public const string Pos = "pos";

    /// <summary>The name of <see cref="DelayBounded"/>.</summary>
    public const string Delays = "delay-bounded";

    /// <summary>The name of <see cref="DepthFirstSearch"/>.</summary>
    public const string DepthFirst = "dfs";

    /// <summary>The names of all strategies. <c>run</c> uses <c>basic-pos</c>.</summary>
    public static IReadOnlyList<string> Names { get; } = [BasicPos, RandomWalkName, Pct, FairPct, Pos, Delays, DepthFirst];

    /// <summary>Creates the named strategy, or all strategies for the portfolio.</summary>
    /// <remarks>The bound of <c>dfs</c> is no part of the options, because those are stored in the plans of hosted runs.</remarks>
    public static IReadOnlyList<IStrategy> CreateAll(string name, StrategyOptions options, int? preemptionsMax = null) =>
        name == Portfolio ? [.. Names.Select(each => Create(each, options, preemptionsMax))] : [Create(name, options, preemptionsMax)];

    /// <summary>Creates a strategy for one campaign.</summary>
    /// <exception cref="ArgumentException">No strategy has this name.</exception>
    public static IStrategy Create(string name, StrategyOptions options, int? preemptionsMax = null)
    {
        options.Validate();
        return name switch
        {
            BasicPos => new SeededStrategy(name, static below => below),
            RandomWalkName => new SeededStrategy(name, static below => new RandomWalk(below)),
            Pct => new LengthStrategy(name, (below, steps) => new PriorityChangePoints(below, options.Depth, steps)),
            FairPct => new LengthStrategy(name, (below, steps) => new FairPriorityChangePoints(below, options.Depth, steps)),
            Pos => new SeededStrategy(name, static below => new PartialOrderSampling(below)),
            Delays => new LengthStrategy(name, (below, steps) => new DelayBounded(below, options.Delays, steps)),
            DepthFirst => new DepthFirstSearch(options.DecisionsMax) { PreemptionsMax = preemptionsMax },
            _ => throw new ArgumentException(
                $"there is no strategy '{name}'; there are: {string.Join(", ", Names)}, {Portfolio}", nameof(name)),
        };
    }
}
