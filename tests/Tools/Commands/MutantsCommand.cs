// The planted defects were chosen together with the checks, so they do not show what share of other mistakes is found. `mutants --generic`
// therefore makes one generated mistake at a time. It edits the compiled assemblies, so a mutant needs no build.

using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.Tools.Mutants;
using SimGraph.Soak.Tools.Mutants.Compilation;

namespace SimGraph.Soak.Tools.Commands;

/// <summary><c>mutants</c>: checks whether the harness finds known defects.</summary>
internal static class MutantsCommand
{
    public const string Name = "mutants";

    private const string Description =
        """
        Tests whether the simulator finds defects: applies each patch of properties/planted to a copy of the checkout, builds it,
        and explores it without a hint (profile swarm, seeds from 1). The patches need a checkout, git and the .NET SDK.
        Exit codes: 0 all were found, 1 wrong usage, 2 one was not found, 7 one could not be tried, 130 interrupted.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph-tools mutants --list", "what is planted, and what explores it"),
        new("simgraph-tools mutants --only C01,W05 --time 30s", "two of them"),
        new(
            "simgraph-tools mutants --edit properties/planted/edits/system.patch",
            "check whether seeds still show the defects after an unrelated change of the code"),
        new(
            "simgraph-tools mutants --only V03 --time 10s --campaigns 20 --edit properties/planted/edits/no-triggers.patch",
            "how often a defect is found with and without faults at events"),
        new("simgraph-tools mutants --generic 120 --time 20s", "120 generated mutants"),
        new("simgraph-tools mutants --generic 120 --time 60s --tests", "the same, and unit tests try what no run finds"),
        new("simgraph-tools mutants --markdown table.md", "all of them, with a table of the results"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var arguments = new MutantsArguments();
        var command = new Command(Name, Description);
        arguments.AddTo(command);
        IEnumerable<ResultFile> FilesOf(ParseResult parsed) => ReportingAction.FileOf(parsed, arguments.Markdown, ResultFile.Text);
        command.Action = ReportingAction.Awaiting(terminal, FilesOf, (parsed, files) => RunAsync(
            arguments.ChoiceOf(parsed), scenarios, arguments.OptionsOf(parsed), parsed.GetValue(arguments.List), files, terminal));
        return command;
    }

    private static async Task<int> RunAsync(
        DefectChoice choice, IReadOnlyList<IScenario> scenarios, MutantsOptions options, bool onlyList, ResultFiles files,
        Terminal terminal)
    {
        using var workspace = new Workspace(onlyList ? null : options.KeepFolder, terminal.Error);
        if (options.UsesExistingBuild)
        {
            workspace.UseBuildOf(Checkout.Find(Environment.CurrentDirectory));
        }

        IReadOnlyList<PlantedDefect> defects;
        IDefectTester tester;
        try
        {
            if (options.OnlyCompiles)
            {
                return await PatchCheck.RunAsync(choice.Names, workspace, options.Jobs, terminal);
            }

            (defects, tester) = await choice.SelectAsync(workspace, options, terminal);
        }
        catch (OperationCanceledException) when (terminal.Interrupted.IsCancellationRequested)
        {
            return ExitCodes.Interrupted;
        }

        foreach (string scenario in defects.SelectMany(defect => defect.Scenarios))
        {
            ScenarioNames.Find(scenarios, scenario);
        }

        if (onlyList)
        {
            MutantsView.WriteList(defects, terminal);
            return ExitCodes.Held;
        }

        string method = choice.OfLocks ? "the Coyote tests and the race detector"
            : choice.OfStops ? "the FsCheck properties"
            : $"profile {Profiles.Swarm}, seeds from 1, at most {Quantity.Time(options.Time)} each";
        terminal.Out.WriteLine(
            $"{defects.Count} planted defects, {method}, {options.Jobs} {(options.Jobs == 1 ? "job" : "jobs")}, in {workspace.Folder}");
        var run = new MutantsRun(defects, tester, options.Jobs, terminal);
        return await run.RunAsync(result => Report(result, options, choice, files, terminal));
    }

    private static void Report(MutantsResult result, MutantsOptions options, DefectChoice choice, ResultFiles files, Terminal terminal)
    {
        using var writer = new StringWriter();
        if (choice.OfStops)
        {
            StopMutantsView.Write(result, terminal.Out);
            StopMutantsView.Write(result, writer);
        }
        else if (choice.Generated is not null)
        {
            GenericMutantsView.Write(result, terminal.Out);
            GenericMutantsView.Write(result, writer);
        }
        else
        {
            MutantsView.Write(result, terminal);
            MutantsMarkdown.Write(result, options, writer);
        }

        string table = writer.ToString();
        files.Publish(ResultFormat.Markdown.Option, failure => ResultFile.After(failure, table));
    }
}
