using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using Spectre.Console;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the report of a failure. Lines are never wrapped, so that they can be copied.</summary>
internal static class ReportView
{
    public static void Write(FailureReport shown, Terminal terminal) => Write(shown.ToFinding(), terminal);

    public static void Write(Finding finding, Terminal terminal)
    {
        IReadOnlyList<string> lines = finding.Lines();
        if (terminal.IsInteractive)
        {
            Color color = finding.Rank is FindingRank.Warning or FindingRank.NotSimulated ? Color.Yellow : Color.Red;
            terminal.Console.Write(new Text(lines[0], new Style(color, decoration: Decoration.Bold)));
            terminal.Out.WriteLine();
        }

        foreach (string line in lines.Skip(terminal.IsInteractive ? 1 : 0))
        {
            terminal.Out.WriteLine(line);
        }
    }

    /// <summary>Prints what <c>--verbose</c> adds to a report.</summary>
    public static void WriteDetails(FailureReport shown, IReadOnlyList<KeyValuePair<string, string>> options, Terminal terminal)
    {
        ViolationView.WritePlace(shown.Run.Violation!, terminal);
        ViolationView.WriteOptions(options, terminal);
        WriteText(["The whole message:", .. shown.Run.Violation!.Message.ReplaceLineEndings("\n").Split('\n')], terminal);
    }

    /// <summary>Prints the last output of the programs, which replaces the story of a run without events.</summary>
    public static void WriteOutput(FailureReport shown, Terminal terminal) => WriteText(
        shown.Run.Violation!.Sections.Where(static section => section.Kind == SectionKind.Output)
            .SelectMany(static section => section.ToString().TrimStart().Split('\n')),
        terminal);

    private static void WriteText(IEnumerable<string> lines, Terminal terminal)
    {
        foreach (string line in lines)
        {
            terminal.Out.WriteLine($"  {StoryText.Printable(line, int.MaxValue)}");
        }
    }
}
