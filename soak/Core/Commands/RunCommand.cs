using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.UserScenarios;
using SimGraph.Soak.Variants;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph run</c>: a campaign over many seeds.</summary>
internal static class RunCommand
{
    public const string Name = ChildTool.Run;

    private const string Description =
        "Runs seeds until the time is up, no seed is left, or a check fails. Without --scenario and --seeds, `consensus` gets the first "
        + "tenth of the time, and `cluster` the rest.";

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
        Option<string> variant = VariantOption();
        var command = new Command(Name, Description) { what.Scenario, what.Assembly, profile, variant };
        campaign.AddTo(command);
        command.Action = new ReportingAction(terminal, campaign.FilesOf, (parsed, files) =>
        {
            IScenario scenario = what.Of(parsed).Wanted;
            var varied = Variant.Parse(parsed.GetRequiredValue(variant));
            ExplorerOptions options = campaign.Of(parsed, parsed.GetRequiredValue(profile));
            IScenario? cheapest = what.IsDefault(parsed) && options.Seeds is null
                ? scenarios.FirstOrDefault(static one => one.Name == DefaultMix.Cheapest) : null;
            CampaignSession session = campaign.Open(parsed, files, terminal);
            if (cheapest is not null)
            {
                CampaignReport first = Run(cheapest, Variant.Plain, Share(options, DefaultMix.CheapestShare), session, terminal);
                if (first.Interrupted || (first.Violations is not [] && !options.KeepGoing))
                {
                    return session.ExitCode;
                }

                terminal.Out.WriteLine();
                options = Share(options, DefaultMix.MainShare);
            }

            Run(scenario, varied, options, session, terminal);
            if (cheapest is not null && session.ExitCode == ExitCodes.Held)
            {
                WriteNextSteps(terminal.Out);
            }

            return session.ExitCode;
        });
        return command;
    }

    /// <summary>Used by <c>soak</c> when it bisects, and by <c>mutants</c> to repeat a sweep.</summary>
    public static Option<string> VariantOption() => new("--variant") { Hidden = true, DefaultValueFactory = static _ => Variant.Run };

    /// <summary>Runs seeds and their sweeps, shows the progress, and prints the findings.</summary>
    public static CampaignReport Run(
        IScenario scenario, Variant variant, ExplorerOptions options, CampaignSession session, Terminal terminal)
    {
        try
        {
            _ = variant.CaseOf(options.FromSeed).PlanIn(scenario, options.Profile);
        }
        catch (UsageException exception)
        {
            throw new UsageException($"--variant: {exception.Message}");
        }

        options = options with { Sweeps = variant.Method == Variant.Run ? Sweep.PlannerFor(scenario, options.Profile) : null };
        return session.Run(scenario, options, limits => Explore(scenario, variant, limits, session.IsVerbose, terminal));
    }

    private static void WriteNextSteps(TextWriter output)
    {
        string simgraph = ReproduceCommand.Invocation();
        output.WriteLine();
        output.WriteLine("A seed decides everything in its run, and the profile sets how many faults the runs get.");
        output.WriteLine($"The runs are a sample, so other seeds may fail. `{simgraph} scenarios` lists what else can run.");
        output.WriteLine("Next, see a failure. This finds a planted bug within seconds, and explains it:");
        output.WriteLine($"  {simgraph} {DemoCommand.Name}");
    }

    private static ExplorerOptions Share(ExplorerOptions options, double share) =>
        options with { Time = options.Time * share, CpuTime = options.CpuTime * share };

    private static CampaignReport Explore(IScenario scenario, Variant variant, ExplorerOptions options, bool isVerbose, Terminal terminal)
    {
        var source = new SeedSource(options.FromSeed, options.Sweeps) { CaseOf = variant.CaseOf };
        var campaign = new BackgroundCampaign(new Explorer(scenario, options, source), terminal.Interrupted);
        var heading = new CampaignHeading(scenario, options);
        if (terminal.IsInteractive)
        {
            LiveView.Watch(campaign, heading, terminal.Console);
        }
        else
        {
            PlainProgress.Watch(campaign, heading, isVerbose, terminal.Out);
        }

        CampaignReport report = ScenarioAssembly.CompareWithNewProcess(scenario, campaign.Report, terminal.Interrupted);
        SummaryView.Write(report, heading, isVerbose, terminal);
        return report;
    }
}
