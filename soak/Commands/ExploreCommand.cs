using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Strategies;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph explore</c>: runs a campaign with one strategy, or with all strategies in turn.</summary>
internal static class ExploreCommand
{
    public const string Name = "explore";

    private const string Description =
        "Lets a strategy choose the order of tasks, and reports which strategy found which violation (docs/strategies.md). Seeds decide "
            + "faults and delays. Exit codes are those of `run`.";

    public static Example[] Examples { get; } =
    [
        new("simgraph explore --scenario interleavings-aba", "all strategies in turns, until one finds it"),
        new("simgraph explore --strategy dfs --scenario interleavings-lost-wake-up --keep-going", "every schedule, within a bound"),
        new("simgraph explore --strategy pct --depth 2 --scenario mailboxes --seeds 1000", "a thousand runs"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var strategy = new Option<string>("--strategy")
        {
            Description = "How the next continuation is chosen; portfolio takes all strategies in turns.",
            HelpName = string.Join('|', [.. StrategyCatalog.Names, StrategyCatalog.Portfolio]),
            DefaultValueFactory = static _ => StrategyCatalog.Portfolio,
        };
        var campaign = new CampaignOptions(CampaignArguments.Seeds("How many runs, each with a seed of its own, over all strategies."));
        Option<int> depth = Parsing.Bound(
            "--depth", "Depth of the bugs that pct and fair-pct look for.", new StrategyOptions().Depth, 1, 64);
        Option<int> delays = Parsing.Bound("--delays", "Delays of delay-bounded.", new StrategyOptions().Delays, 0, 64);
        Option<int> decisions = Parsing.Bound(
            "--decisions", "Decisions of a run whose alternatives dfs tries.", new StrategyOptions().DecisionsMax, 1, 1_000_000);
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        var command = new Command(Name, Description) { strategy, what.Scenario, what.Assembly, profile, depth, delays, decisions };
        campaign.AddTo(command);
        command.SetAction(parsed =>
        {
            string name = parsed.GetRequiredValue(strategy);
            IReadOnlyList<IStrategy> strategies = StrategiesOf(name, new StrategyOptions
            {
                Depth = parsed.GetValue(depth),
                Delays = parsed.GetValue(delays),
                DecisionsMax = parsed.GetValue(decisions),
            });
            ExplorerOptions options = campaign.Of(parsed, parsed.GetRequiredValue(profile));
            IScenario scenario = what.Of(parsed).Wanted;
            using CampaignSession session = campaign.Open(parsed, terminal);
            terminal.Out.WriteLine($"{scenario.Name}, profile {options.Profile}, strategy {name}, seeds from {options.FromSeed}");
            return session.Run(scenario, options, limits => Explore(scenario, strategies, limits, session.IsVerbose, terminal)).ExitCode;
        });
        return command;
    }

    private static IReadOnlyList<IStrategy> StrategiesOf(string name, StrategyOptions bounds)
    {
        try
        {
            return StrategyCatalog.CreateAll(name, bounds);
        }
        catch (ArgumentException exception)
        {
            throw new UsageException(exception.Message);
        }
    }

    private static CampaignReport Explore(
        IScenario scenario, IReadOnlyList<IStrategy> strategies, ExplorerOptions options, bool isVerbose, Terminal terminal)
    {
        var source = new StrategySource(strategies, options.FromSeed);
        CampaignReport report =
            new Explorer(scenario, options with { Jobs = Math.Min(options.Jobs, strategies.Count) }, source).Run(terminal.Interrupted);
        StrategyView.Write(source.Report(report.WithAccepted()), terminal);
        SummaryView.WriteVerdict(report, isVerbose, terminal.Console);
        return report;
    }
}
