using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Guidance;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph guide</c>: a campaign that learns from its runs.</summary>
internal static class GuideCommand
{
    public const string Name = "guide";

    private const string Description =
        """
        Explores like `run`, keeps runs in which events follow each other in a new way, and runs variants of them, with other
        seeds or other faults.
        Estimates at the end what remains unseen (docs/reference/testing.md). Exit codes are those of `run`.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph guide --time 10m", "ten minutes"),
        new("simgraph guide --until-flat 2000 --scenario fanout", "until 2,000 runs in a row have shown nothing new"),
        new("simgraph guide --runs 1000 --fresh 100", "no variants: what `run` does, with the estimate"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        Option<long?> runs = Limit("--runs", "How many runs.");
        runs.Aliases.Add("--seeds");
        var campaign = new CampaignOptions(runs);
        Option<long?> flat = Limit("--until-flat", "End when this many runs in a row have shown nothing new.");
        var fresh = new Option<int>("--fresh")
        {
            Description = "Share of fresh seeds, in percent; the rest are variants.",
            HelpName = "PERCENT",
            CustomParser = static result => Parsing.Number<int>(result, "--fresh", 0, 100),
            DefaultValueFactory = static _ => new GuidedOptions().FreshPercent,
        };
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        var command = new Command(Name, Description) { what.Scenario, what.Assembly, profile, flat, fresh };
        campaign.AddTo(command);
        command.Action = new ReportingAction(terminal, campaign.FilesOf, (parsed, files) =>
        {
            ExplorerOptions options = campaign.Of(parsed, parsed.GetRequiredValue(profile), hasOwnLimit: parsed.GetValue(flat) is not null);
            var guidance = new GuidedOptions
            {
                Profile = options.Profile,
                FromSeed = options.FromSeed,
                FlatRuns = parsed.GetValue(flat),
                FreshPercent = parsed.GetValue(fresh),
            };
            IScenario wanted = what.Of(parsed).Wanted;
            IPlannedScenario scenario =
                wanted as IPlannedScenario ?? throw new UsageException($"scenario {wanted.Name} has no plans that could be varied");
            CampaignSession session = campaign.Open(parsed, files, terminal);
            session.Run(scenario, options, limits => Explore(scenario, guidance, limits, session.IsVerbose, terminal));
            return session.ExitCode;
        });
        return command;
    }

    private static Option<long?> Limit(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "N",
        CustomParser = result => Parsing.Number<long>(result, name, 1, long.MaxValue),
    };

    private static CampaignReport Explore(
        IPlannedScenario scenario, GuidedOptions guidance, ExplorerOptions options, bool isVerbose, Terminal terminal)
    {
        terminal.Out.WriteLine($"{scenario.Name}, profile {options.Profile}, seeds from {options.FromSeed}, {guidance.FreshPercent} % "
            + $"fresh, {options.Jobs} at a time");
        var source = new GuidedSource(scenario, guidance);
        CampaignReport report;
        using (var progress = new SearchProgress(terminal, isVerbose))
        {
            void Show() => progress.Show($"{Quantity.Count(source.Runs, "run")}, {Quantity.Count(source.Pairs)} pairs of events seen, "
                + $"{Quantity.Count(source.Kept, "run")} kept");
            report = new Explorer(scenario, options, source) { Watcher = Show }.Run(terminal.Interrupted);
        }

        GuidedView.Write(source.Report(report.WithAccepted()), terminal);
        SummaryView.WriteVerdict(report, isVerbose, terminal.Console);
        return report;
    }
}
