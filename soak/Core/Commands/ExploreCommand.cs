using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Strategies;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands;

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

    public static Command Create(IReadOnlyList<IScenario> scenarios, IReadOnlyList<WeightedScenario> mix, Terminal terminal)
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
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        var command = new Command(Name, Description)
        {
            strategy.Strategy, what.Scenario, what.Assembly, profile, strategy.Depth, strategy.Delays, preemptions, decisions,
        };
        campaign.AddTo(command);
        command.Action = new ReportingAction(terminal, campaign.FilesOf, (parsed, files) =>
        {
            string name = strategy.NameOf(parsed)!;
            int? bound = parsed.GetValue(preemptions);
            if (bound is not null && name is not (StrategyCatalog.DepthFirst or StrategyCatalog.Portfolio))
            {
                throw new UsageException($"--preemptions is a bound of dfs, and the strategy is {name}: pass --strategy dfs");
            }

            IReadOnlyList<IStrategy> CreateStrategies() =>
                StrategyCatalog.CreateAll(name, strategy.BoundsOf(parsed) with { DecisionsMax = parsed.GetValue(decisions) }, bound);
            IReadOnlyList<IStrategy> strategies = CreateStrategies();
            ExplorerOptions options = campaign.Of(parsed, parsed.GetRequiredValue(profile));
            IScenario scenario = what.Of(parsed).Wanted;
            CampaignSession session = campaign.Open(parsed, files, terminal);

            // A number of runs and a finished bound each belong to one scenario.
            bool needsOneScenario = options.Seeds is not null || bound is not null || name == StrategyCatalog.DepthFirst;
            if (mix is not [] && what.IsDefault(parsed) && !needsOneScenario)
            {
                Dictionary<IScenario, StrategySource> sources =
                    mix.ToDictionary(static one => one.Scenario, _ => new StrategySource(CreateStrategies(), options.FromSeed));
                MixedSearch.Run(
                    mix, options, (one, own) => new CampaignPart(one.Scenario, own, sources[one.Scenario], one.Weight), session, terminal,
                    (failed, report) => StrategyView.Write(sources[failed].Report(report.WithAccepted()), terminal));
                return session.ExitCode;
            }

            string seeds = name == StrategyCatalog.DepthFirst ? "seed" : "seeds from";
            terminal.Out.WriteLine($"{scenario.Name}, profile {options.Profile}, strategy {name}, {seeds} {options.FromSeed}");
            session.Run(scenario, options, limits => Explore(scenario, strategies, limits, session.IsVerbose, terminal));
            return session.ExitCode;
        });
        return command;
    }

    private static CampaignReport Explore(
        IScenario scenario, IReadOnlyList<IStrategy> strategies, ExplorerOptions options, bool isVerbose, Terminal terminal)
    {
        var source = new StrategySource(strategies, options.FromSeed);
        var explorer = new Explorer(scenario, options with { Jobs = Math.Min(options.Jobs, strategies.Count) }, source);
        CampaignReport report = source.WithCoverage(explorer.Run(terminal.Interrupted));
        StrategyView.Write(source.Report(report.WithAccepted()), terminal);
        SummaryView.WriteVerdict(report, isVerbose, terminal.Console);
        return report;
    }
}
