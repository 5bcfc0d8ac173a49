// Counts schedules, not time, so the result depends only on the code and not on the machine. The count includes the run from which a
// strategy learns the length of runs.

using SimGraph.Properties.Interleavings;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Soak.Tools.Bench;

/// <summary>Measures the number of schedules until the first failure.</summary>
internal sealed class StrategyBench(int campaigns, long schedulesMax, CancellationToken abort)
{
    /// <summary>The size of each campaign's seed range. No campaign has more schedules, so the ranges do not overlap.</summary>
    private const ulong SeedsOfCampaign = 1UL << 32;

    public int Campaigns => campaigns;

    public long SchedulesMax => schedulesMax;

    public static IReadOnlyList<IScenario> Bugs => InterleavingScenarios.Broken;

    /// <summary>
    /// Runs the campaigns of a strategy against a bug. Depth-first search behaves the same in every campaign, so it runs only one.
    /// </summary>
    public StrategyNeed Measure(string strategy, IScenario bug)
    {
        int count = strategy == StrategyCatalog.DepthFirst ? 1 : campaigns;
        long?[] needed = new long?[count];
        for (int campaign = 0; campaign < count; campaign++)
        {
            abort.ThrowIfCancellationRequested();
            var limits = new ExplorerOptions { FromSeed = 1 + ((ulong)campaign * SeedsOfCampaign), Seeds = schedulesMax };
            IStrategy created = StrategyCatalog.Create(strategy, new StrategyOptions());
            needed[campaign] = StrategySource.Explore(bug, [created], limits, abort).Strategies[0].FirstFailure;
        }

        abort.ThrowIfCancellationRequested();
        long?[] sorted = [.. needed.OrderBy(need => need ?? long.MaxValue)];
        return new StrategyNeed(sorted[(count - 1) / 2], needed.Count(need => need is not null), count);
    }
}
