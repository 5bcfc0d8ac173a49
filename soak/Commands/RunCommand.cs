using System.CommandLine;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Soak.Nightly.Variants;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph run</c>: a campaign over many seeds.</summary>
internal static class RunCommand
{
    public const string Name = "run";

    private const string Description =
        "Runs seeds until the time is up, no seed is left, or a check fails. Without --scenario and --seeds, `cluster` gets nine tenths "
        + "of the time, and `consensus` the rest.";

    public static Example[] Examples { get; } =
    [
        new("simgraph run", "30 seconds on all cores, ending at the first violation"),
        new("simgraph run --seeds 10000 --profile swarm", "a fixed range: the same result on every machine"),
        new("simgraph run --time 8h --keep-going --artifacts out", "a night; violations are grouped by class and name"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        var campaign = new CampaignOptions();

        // Used by `soak` when it bisects, and by `mutants` to repeat a sweep.
        var variant = new Option<string>("--variant") { Hidden = true, DefaultValueFactory = static _ => Variant.Run };
        var command = new Command(Name, Description) { what.Scenario, what.Assembly, profile, variant };
        var reporting = new ReportArguments();
        campaign.AddTo(command);
        reporting.AddTo(command);
        command.SetAction(parsed =>
        {
            IScenario scenario = what.Of(parsed).Wanted;
            var varied = Variant.Parse(parsed.GetRequiredValue(variant));
            ExplorerOptions options = campaign.Of(parsed, parsed.GetRequiredValue(profile));
            IScenario? second = what.IsDefault(parsed) && options.Seeds is null
                ? scenarios.FirstOrDefault(static one => one.Name == DefaultMix.Second) : null;
            return second is null
                ? Run(scenario, options, campaign.SummaryOf(parsed), reporting.Of(parsed), terminal, varied)
                : RunMix(scenario, second, options, campaign.SummaryOf(parsed), reporting.Of(parsed), terminal);
        });
        return command;
    }

    /// <summary>Runs a campaign, shows its progress, and prints its findings.</summary>
    public static int Run(
        IScenario scenario, ExplorerOptions options, string? summaryPath, ReportOptions reporting, Terminal terminal,
        Variant? variant = null)
    {
        Validate(options);
        using FileStream? summary = Parsing.Create("--summary", summaryPath);
        return Explore(scenario, options, reporting, terminal, report => Summarize(report, options, summary), variant).ExitCode;
    }

    /// <summary>The summary and the exit code are those of the main scenario, unless only the second one has a violation.</summary>
    private static int RunMix(
        IScenario main, IScenario second, ExplorerOptions options, string? summaryPath, ReportOptions reporting, Terminal terminal)
    {
        Validate(options);
        using FileStream? summary = Parsing.Create("--summary", summaryPath);
        CampaignReport first = Explore(
            main, Share(options, DefaultMix.MainShare), reporting, terminal, report => Summarize(report, options, summary));
        if (first.Interrupted || terminal.Interrupted.IsCancellationRequested || (first.Violations.Count > 0 && !options.KeepGoing))
        {
            return first.ExitCode;
        }

        bool Decides(CampaignReport report) => first.Violations.Count == 0 && (report.Violations.Count > 0 || report.Interrupted);
        terminal.Out.WriteLine();
        CampaignReport last = Explore(
            second, Share(options, DefaultMix.SecondShare), reporting, terminal,
            report => Summarize(report, options, Decides(report) ? summary : null));
        return (Decides(last) ? last : first).ExitCode;
    }

    private static ExplorerOptions Share(ExplorerOptions options, double share) =>
        options with { Time = options.Time * share, CpuTime = options.CpuTime * share };

    private static void Validate(ExplorerOptions options)
    {
        try
        {
            options.Validate();
        }
        catch (ArgumentException exception)
        {
            throw new UsageException(exception.Message);
        }
    }

    private static void Summarize(CampaignReport report, ExplorerOptions options, FileStream? summary)
    {
        if (summary is not null)
        {
            // The second summary of a mix replaces the first, except in a pipe.
            if (summary is { CanSeek: true, Position: > 0 })
            {
                summary.SetLength(0);
            }

            RunSummary.Of(report, options).WriteTo(summary);
            summary.Flush();
        }
    }

    private static CampaignReport Explore(
        IScenario scenario, ExplorerOptions options, ReportOptions reporting, Terminal terminal, Action<CampaignReport> summarize,
        Variant? variant = null)
    {
        variant ??= Variant.Plain;
        options = options with { Sweeps = variant.Method == Variant.Run ? Sweep.PlannerFor(scenario, options.Profile) : null };
        var source = new SeedSource(options.FromSeed, options.Sweeps) { CaseOf = variant.CaseOf };
        var campaign = new BackgroundCampaign(new Explorer(scenario, options, source), terminal.Interrupted);
        bool isHosted = scenario is HostedScenario;
        var heading = new CampaignHeading(scenario.Name, options) { KnowsCpuTime = !isHosted, CountsCommits = !isHosted };
        if (terminal.IsInteractive)
        {
            LiveView.Watch(campaign, heading, terminal.Console);
        }
        else
        {
            PlainProgress.Watch(campaign, heading, reporting.IsVerbose, terminal.Out);
        }

        CampaignReport report = campaign.Report;
        SummaryView.Write(report, heading, reporting.IsVerbose, terminal);

        // A second Ctrl-C during shrinking ends the process at once.
        summarize(report);
        new FailureReports(scenario, options.Profile, reporting, terminal) { Jobs = options.Jobs }
            .Write([.. report.Violations.Select(group => ReportedFailure.Of(group, scenario, options.Profile))]);
        return report;
    }
}
