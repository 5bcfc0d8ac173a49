using System.CommandLine;
using SimGraph.Simulation.Strategies;
using SimGraph.Soak.Commands.Arguments;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary><c>simgraph explore</c>: runs a campaign with one strategy, or with all strategies in turn.</summary>
internal static class ExploreCommand
{
    public const string Name = "explore";

    private const string Description =
        "Lets a strategy choose the order of tasks, and reports which strategy found which violation (docs/reference/testing.md). "
            + "Seeds decide faults and delays. Exit codes and default scenarios are those of `run`; dfs alone, or with a bound, "
            + "explores `cluster`.";

    public static Example[] Examples { get; } =
    [
        new("simgraph explore --scenario interleavings-aba", "all strategies in turns, until one finds it"),
        new("simgraph explore --strategy dfs --preemptions 3 --scenario interleavings-aba-repaired", "every schedule within a bound"),
        new("simgraph explore --strategy pct --depth 2 --scenario mailboxes --seeds 1000", "a thousand runs"),
    ];

    public static Command Create(SearchCommand search)
    {
        var strategy = new StrategyArguments(StrategyCatalog.Names);
        strategy.Strategy.DefaultValueFactory = static _ => StrategyCatalog.Portfolio;
        var campaign = new CampaignOptions(CampaignArguments.Seeds("How many runs, over all strategies. Only those of dfs share a seed."));
        Option<int> decisions = Parsing.Bound(
            "--decisions", "Decisions of a run at which dfs tries a preemption.", new StrategyOptions().DecisionsMax, 1, 1_000_000);
        var preemptions = new Option<int?>("--preemptions")
        {
            Description = "The bound at which dfs ends; the exit code is 7 if it is not finished. Default: it rises until the time is up.",
            HelpName = "N",
            CustomParser = static result => Parsing.Number(result, "--preemptions", 0, 1_000_000),
        };
        var command = new Command(Name, Description) { strategy.Strategy, strategy.Depth, strategy.Delays, preemptions, decisions };
        return search.Complete(command, campaign, parsed =>
        {
            string name = strategy.NameOf(parsed)!;
            int? bound = parsed.GetValue(preemptions);
            if (bound is not null && name is not (StrategyCatalog.DepthFirst or StrategyCatalog.Portfolio))
            {
                throw new UsageException($"--preemptions is a bound of dfs, and the strategy is {name}: pass --strategy dfs");
            }

            return new StrategySearch(name, strategy.BoundsOf(parsed) with { DecisionsMax = parsed.GetValue(decisions) }, bound);
        });
    }
}
