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
            + "faults and delays.";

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
        Option<TimeSpan?> time = CampaignArguments.Time();
        Option<long?> seeds = CampaignArguments.Seeds("How many runs, each with a seed of its own, over all strategies.");
        Option<ulong> from = CampaignArguments.From();
        Option<int> depth = Parsing.Bound(
            "--depth", "Depth of the bugs that pct and fair-pct look for.", new StrategyOptions().Depth, 1, 64);
        Option<int> delays = Parsing.Bound("--delays", "Delays of delay-bounded.", new StrategyOptions().Delays, 0, 64);
        Option<int> decisions = Parsing.Bound(
            "--decisions", "Decisions of a run whose alternatives dfs tries.", new StrategyOptions().DecisionsMax, 1, 1_000_000);
        var keepGoing = new Option<bool>("--keep-going") { Description = "Continue after a violation, to see which strategies find it." };
        Option<string> artifacts = CampaignArguments.Artifacts("Folder for the recordings of failed runs; each strategy has one in it.");
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        var command = new Command(
            Name, Description) { strategy, what.Scenario, what.Assembly, time, seeds, from, profile, depth, delays, decisions, keepGoing,
            artifacts };
        var reporting = new ReportArguments();
        reporting.AddTo(command);
        command.SetAction(parsed =>
        {
            long? seedsWanted = parsed.GetValue(seeds);
            var options = new StrategyCampaignOptions
            {
                Strategy = parsed.GetRequiredValue(strategy),
                Bounds =
                    new StrategyOptions { Depth = parsed.GetValue(depth), Delays = parsed.GetValue(delays),
                    DecisionsMax = parsed.GetValue(decisions) },
                Profile = parsed.GetRequiredValue(profile),
                FromSeed = parsed.GetValue(from),
                Seeds = seedsWanted,
                Time = parsed.GetValue(time) ?? (seedsWanted is null ? TimeSpan.FromSeconds(30) : null),
                KeepGoing = parsed.GetValue(keepGoing),
                ArtifactFolder = parsed.GetRequiredValue(artifacts),
            };
            return Run(what.Of(parsed).Wanted, options, reporting.Of(parsed), terminal);
        });
        return command;
    }

    private static int Run(IScenario scenario, StrategyCampaignOptions options, ReportOptions reporting, Terminal terminal)
    {
        StrategyCampaign campaign;
        try
        {
            campaign = new StrategyCampaign(scenario, options);
        }
        catch (ArgumentException exception)
        {
            throw new UsageException(exception.Message);
        }

        terminal.Out.WriteLine($"{scenario.Name}, profile {options.Profile}, strategy {options.Strategy}, seeds from {options.FromSeed}");
        StrategyCampaignReport report = campaign.Run(terminal.Interrupted);
        StrategyView.Write(report, terminal);
        new FailureReports(scenario, options.Profile, reporting, terminal).Write(
            [.. report.Strategies.SelectMany(static one => one.Findings, (one, found) => ReportedFailure.Of(found, one.Name, scenario))]);
        return report.ExitCode;
    }
}
