using System.CommandLine;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Tools.CodeCoverage;
using SimGraph.Soak.Tools.Mutants.Generic;

namespace SimGraph.Soak.Tools.Commands;

/// <summary><c>coverage</c>: reports the database code that no run executes.</summary>
internal static class CoverageCommand
{
    public const string Name = "coverage";

    private const string Lines = "--lines";

    private const string Description =
        """
        Runs the scenarios of the database, and reports its branches that none of them takes.
        Exit codes are those of `run`; 7 if no run calls a method that --known does not list.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph-tools coverage --known properties/unexercised.txt --quick", "stop when every required method was called"),
        new("simgraph-tools coverage --seeds 2000 --lines gaps.txt", "every statement with a branch that no run takes"),
        new("simgraph-tools coverage --scenario fanout --seeds 500 --lines gaps.txt", "what one scenario leaves out"),
    ];

    public static Command Create(Terminal terminal)
    {
        Option<int> seeds = Parsing.Bound("--seeds", "Seeds of each scenario; a tenth for those of storage.", 100, 1, int.MaxValue);
        Option<int?> jobs = CampaignArguments.Jobs();
        var lines = new Option<string?>(Lines) { Description = "Write the statements to this file.", HelpName = "FILE" };
        var known = new Option<string?>("--known") { Description = "Methods that need not be called.", HelpName = "FILE" };
        var quick = new Option<bool>("--quick") { Description = "Stop as soon as the runs have called every method that must be called." };
        string[] all = [.. MutationArea.Simulated.SelectMany(static area => area.Scenarios).Distinct()];
        Option<string[]> scenarios = new Option<string[]>("--scenario")
        {
            Description = "Run only this scenario. Repeat it for more.",
            HelpName = "NAME",
        }.AcceptOnlyFromAmong(all);
        var command = new Command(Name, Description) { seeds, scenarios, jobs, lines, known, quick };
        command.Action = new ReportingAction(terminal, parsed => ReportingAction.FileOf(parsed, lines, ResultFile.Text), (parsed, files) =>
        {
            KnownGaps? gaps = parsed.GetValue(known) is not { } file ? null
                : File.Exists(file) ? new KnownGaps(File.ReadLines(file)) : throw new UsageException($"--known: there is no file {file}");
            if (gaps is null && parsed.GetValue(quick))
            {
                throw new UsageException("--quick needs --known");
            }

            string[] chosen = parsed.GetValue(scenarios) is [_, ..] named ? named : all;
            var plan = new CoveragePlan(chosen, parsed.GetValue(seeds), parsed.GetValue(quick));
            return Run(plan, parsed.GetValue(jobs) ?? Environment.ProcessorCount, gaps, files, terminal);
        });
        return command;
    }

    private static int Run(CoveragePlan plan, int jobs, KnownGaps? gaps, ResultFiles files, Terminal terminal)
    {
        var system = new InstrumentedSystem();
        foreach ((string scenario, int from, int runs) in plan.Batches(() => [.. gaps!.Unlisted(system.Blocks)]))
        {
            terminal.Out.WriteLine($"{scenario}: seeds {Quantity.Count(from)} to {Quantity.Count(from - 1 + runs)}");
            if (system.Explore(scenario, (ulong)from, runs, jobs, terminal.Interrupted) is var (exitCode, message))
            {
                terminal.Out.WriteLine($"Violations: {message}");
                return exitCode;
            }
        }

        CodeBlock[] blocks = [.. system.Blocks.OrderBy(static one => one.File, StringComparer.Ordinal).ThenBy(static one => one.Line)];
        CoverageView.WriteComponents(blocks, terminal.Out);
        using var list = new StringWriter();
        CoverageView.WriteLines(blocks, list);
        string statements = list.ToString();
        files.Publish(Lines, failure => ResultFile.After(failure, statements));
        List<string> unlisted = [.. gaps?.Unlisted(blocks) ?? []];
        gaps?.Unused(blocks).ToList().ForEach(entry => terminal.Out.WriteLine($"Listed, but called or gone: {entry}"));
        unlisted.ForEach(method => terminal.Out.WriteLine($"No run calls {method}. Extend a scenario, or list it with the reason."));
        return unlisted.Count == 0 ? ExitCodes.Held : ExitCodes.Harness;
    }
}
