using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Mutants;
using SimGraph.Soak.Mutants.Generic;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph mutants</c>: does the harness find what is known to be wrong?</summary>
internal static class MutantsCommand
{
    public const string Name = "mutants";

    private const int TimeDefaultSeconds = 60;

    private const string Description =
        """
        Tests whether the simulator finds defects: applies each patch of properties/planted to a copy of the checkout, builds it, and explores it without a hint (profile swarm,
        seeds from 1). Needs a checkout, git and the .NET SDK. Exit codes: 0 all were found, 1 wrong usage, 2 one was not found, 7 one could not be tried, 130 interrupted.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph mutants --list", "what is planted, and what explores it"),
        new("simgraph mutants --only C01,W05 --time 30s", "two of them"),
        new(
            "simgraph mutants --edit properties/planted/edits/system.patch",
            "check whether seeds still show the defects after an unrelated change of the code"),
        new("simgraph mutants --generic 120 --time 20s", "120 generated mistakes"),
        new("simgraph mutants --generic 120 --time 60s --tests", "the same, and unit tests try what no run finds"),
        new("simgraph mutants --markdown table.md", "all of them, with the table of docs/planted-defects.md"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var only = new Option<string[]>("--only")
        {
            Description =
                "Only these: ids such as C10 (all its patches) or names of patches, with commas between. May be given more than once.",
            HelpName = "ID[,ID]",
        };
        Option<TimeSpan> time = Parsing.TimeOption(
            TimeSpan.FromSeconds(TimeDefaultSeconds),
            "Processor time for the exploration of each, such as 30s or 5m; its scenarios share the time.");
        var jobs = new Option<int?>("--jobs")
        {
            Description = "How many defects are tried at a time. Default: one for each core.",
            HelpName = "N",
            CustomParser = static result => Parsing.Number<int>(result, "--jobs", 1, 1024),
        };
        var keep = new Option<string?>("--keep")
        {
            Description = "Make the copy here, in a new folder, and leave it, with summaries and artifacts of the runs.",
            HelpName = "DIR",
        };
        var markdown = new Option<string?>("--markdown") { Description = "Write the table to this file too.", HelpName = "FILE" };
        var list = new Option<bool>("--list") { Description = "List the defects and the scenarios that explore them, and end." };
        var generic = new Option<int?>("--generic")
        {
            Description = "Instead of the patches, make this many small mistakes in the compiled system, such as negated conditions, "
                + "missing awaits and skipped flushes. Needs no checkout.",
            HelpName = "N",
            CustomParser = static result => Parsing.Number<int>(result, "--generic", 1, 100_000),
        };
        Option<int> sample = Parsing.Bound("--sample", "With --generic: another number draws other mistakes.", 0, 0, int.MaxValue);
        var tests = new Option<bool>("--tests")
        {
            Description = "With --generic: let unit tests try what no run finds, and include the code that only real processes run. "
                + "Needs a checkout and the .NET SDK.",
        };
        var edit = new Option<string?>("--edit")
        {
            Description = "Also report whether the seed that shows a defect still does when this unrelated patch is applied too.",
            HelpName = "PATCH",
        };
        var shrink = new Option<TimeSpan?>("--shrink")
        {
            Description = "Also shrink each failure for at most this long, and report its size.",
            HelpName = "TIME",
            CustomParser = static result => Parsing.Duration(result, "--shrink"),
        };
        var command = new Command(Name, Description) { only, time, jobs, keep, markdown, list, generic, sample, tests, edit, shrink };
        command.SetAction(async (parsed, _) =>
        {
            string[] names =
                [.. (parsed.GetValue(only) ?? [])
                    .SelectMany(text => text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))];
            if (parsed.GetValue(tests) && parsed.GetValue(generic) is null)
            {
                throw new UsageException("--tests: it goes with --generic; a planted defect names its test");
            }

            var options = new MutantsOptions(
                parsed.GetValue(time), parsed.GetValue(jobs) ?? Environment.ProcessorCount, parsed.GetValue(keep),
                FullPath(parsed.GetValue(edit)), parsed.GetValue(shrink));
            var choice = new DefectChoice(names, parsed.GetValue(generic), parsed.GetValue(sample), parsed.GetValue(tests));
            return await RunAsync(choice, scenarios, options, parsed.GetValue(list), parsed.GetValue(markdown), terminal);
        });
        return command;
    }

    private static string? FullPath(string? patch) => patch is null ? null
        : File.Exists(patch) ? Path.GetFullPath(patch)
        : throw new UsageException($"--edit: there is no file {patch}");

    private static async Task<int> RunAsync(
        DefectChoice choice, IReadOnlyList<IScenario> scenarios, MutantsOptions options, bool onlyList, string? markdown, Terminal terminal)
    {
        using var workspace = Workspace.Create(onlyList ? null : options.KeepFolder, terminal.Error);
        IReadOnlyList<PlantedDefect> defects;
        IDefectTrial trial;
        try
        {
            (defects, trial) = await choice.SelectAsync(workspace, options, terminal);
        }
        catch (OperationCanceledException) when (terminal.Interrupted.IsCancellationRequested)
        {
            return ExitCodes.Interrupted;
        }

        foreach (string scenario in defects.SelectMany(defect => defect.Scenarios))
        {
            Parsing.Find(scenarios, scenario);
        }

        if (onlyList)
        {
            MutantsView.WriteList(defects, terminal);
            return ExitCodes.Held;
        }

        using FileStream? document = Parsing.Create("--markdown", markdown);
        terminal.Out.WriteLine(
            $"{defects.Count} planted defects, profile {Profiles.Swarm}, seeds from 1, at most {Quantity.Time(options.Time)} each, "
                + $"{options.Jobs} {(options.Jobs == 1 ? "job" : "jobs")}, in {workspace.Folder}");
        var run = new MutantsRun(defects, trial, options.Jobs, terminal);
        return await run.RunAsync(result => Report(result, options, trial is MutationTrial, document, terminal));
    }

    private static void Report(MutantsResult result, MutantsOptions options, bool isGeneric, FileStream? document, Terminal terminal)
    {
        using StreamWriter? writer = document is null ? null : new StreamWriter(document);
        if (isGeneric)
        {
            GenericMutantsView.Write(result, terminal.Out);
            GenericMutantsView.Write(result, writer ?? TextWriter.Null);
        }
        else
        {
            MutantsView.Write(result, terminal);
            MutantsMarkdown.Write(result, options, writer ?? TextWriter.Null);
        }
    }
}
