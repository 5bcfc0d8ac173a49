using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>What <c>run</c> and <c>explore</c> do: one campaign, for one scenario or for all of the database, with one summary.</summary>
/// <param name="scenarios">Those that can be named.</param>
/// <param name="mix">Those that share the campaign if none is named.</param>
/// <param name="terminal">Shows the progress and the summary.</param>
internal sealed class SearchCommand(IReadOnlyList<IScenario> scenarios, IReadOnlyList<WeightedScenario> mix, Terminal terminal)
{
    private const string MixDescription = "every part of the database, from its log and its consensus to whole clusters with clients";

    /// <summary>Adds the shared options and the action to a command that has the options of its method.</summary>
    public Command Complete(Command command, CampaignOptions campaign, Func<ParseResult, ISearchMethod> methodOf)
    {
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        Array.ForEach<Option>([what.Scenario, what.Assembly, profile], command.Add);
        campaign.AddTo(command);
        command.Action = new ReportingAction(terminal, campaign.FilesOf, (parsed, files) =>
        {
            ISearchMethod method = methodOf(parsed);
            IScenario scenario = what.Of(parsed).Wanted;
            ExplorerOptions options = campaign.Of(parsed, parsed.GetRequiredValue(profile));
            CampaignSession session = campaign.Open(parsed, files, terminal);

            // A number of seeds belongs to one scenario.
            bool isMix = mix is not [] && what.IsDefault(parsed) && options.Seeds is null && !method.NeedsOneScenario;
            Run(isMix ? mix : [new WeightedScenario(scenario, 1)], method, options, session, terminal);
            if (isMix && session.ExitCode == ExitCodes.Held)
            {
                WriteNextSteps(terminal.Out);
            }

            return session.ExitCode;
        });
        return command;
    }

    /// <summary>Runs the campaign, shows its progress, and prints its findings.</summary>
    public static void Run(
        IReadOnlyList<WeightedScenario> parts, ISearchMethod method, ExplorerOptions options, CampaignSession session, Terminal terminal)
    {
        bool isAlone = parts.Count == 1;
        ExplorerOptions limits = isAlone ? options with { Jobs = Math.Min(options.Jobs, method.JobsMax) } : options;
        var explorer = new Explorer([.. parts.Select(one => method.PartOf(one, session.WithBaseline(one.Scenario, limits)))], limits);
        CampaignHeading heading = isAlone ? new(parts[0].Scenario.Name, parts[0].Scenario.Description, method.SeedLabel, limits)
            : new(Quantity.Count(parts.Count, "scenario"), MixDescription, method.SeedLabel, limits);
        CampaignReport[] reports = BackgroundCampaign.Watch(explorer, heading, session.IsVerbose, terminal);
        var report = new MixReport(
            [.. parts.Zip(reports, (one, own) => (one.Scenario, method.Complete(one.Scenario, own, isAlone, terminal)))]);
        SummaryView.Write(report, heading, session.IsVerbose, terminal);
        session.Conclude(report, options);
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
}
