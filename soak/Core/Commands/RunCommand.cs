using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.UserScenarios;
using SimGraph.Soak.Variants;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph run</c>: a campaign over many seeds.</summary>
internal static class RunCommand
{
    public const string Name = ChildTool.Run;

    private const string Description =
        "Runs seeds until the time is up, no seed is left, or a check fails. Without --scenario, the scenarios of all parts of the "
        + "database share the time; with --seeds, only `cluster` runs.";

    public static Example[] Examples { get; } =
    [
        new("simgraph run", "the whole database for 30 seconds on all cores, ending at the first violation"),
        new("simgraph run --seeds 10000 --profile swarm", "a fixed range: the same result on every machine"),
        new("simgraph run --time 8h --keep-going --artifacts out", "a night; violations are grouped by class and name"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, IReadOnlyList<WeightedScenario> mix, Terminal terminal)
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
            CampaignSession session = campaign.Open(parsed, files, terminal);

            // A number of seeds and a variant each belong to one scenario.
            if (mix is [] || !what.IsDefault(parsed) || options.Seeds is not null || varied.Method != Variant.Run)
            {
                Run(scenario, varied, options, session, terminal);
                return session.ExitCode;
            }

            MixedSearch.Run(mix, options, PartOf, session, terminal);
            if (session.ExitCode == ExitCodes.Held)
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
    public static void Run(IScenario scenario, Variant variant, ExplorerOptions options, CampaignSession session, Terminal terminal)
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
        session.Run(scenario, options, limits => Explore(scenario, variant, limits, session.IsVerbose, terminal));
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

    private static CampaignPart PartOf(WeightedScenario one, ExplorerOptions options) =>
        new(one.Scenario, options with { Sweeps = Sweep.PlannerFor(one.Scenario, options.Profile) }, source: null, one.Weight);

    private static CampaignReport Explore(IScenario scenario, Variant variant, ExplorerOptions options, bool isVerbose, Terminal terminal)
    {
        var source = new SeedSource(options.FromSeed, options.Sweeps) { CaseOf = variant.CaseOf };
        var heading = new CampaignHeading(scenario.Name, scenario.Description, options);
        CampaignReport report = BackgroundCampaign.Watch(new Explorer(scenario, options, source), heading, isVerbose, terminal).Single();
        report = ScenarioAssembly.CompareWithNewProcess(scenario, report, terminal.Interrupted);
        SummaryView.Write(new MixReport([(scenario, report)]), heading, isVerbose, terminal);
        return report;
    }
}
