using SimGraph.Simulation.Reports;
using Spectre.Console;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the report of a failure. Lines are never wrapped, so that they can be copied.</summary>
internal static class ReportView
{
    public static void Write(ShownFailure shown, Terminal terminal)
    {
        IReadOnlyList<string> lines = shown.ToReport().Lines();
        if (terminal.IsInteractive)
        {
            terminal.Console.MarkupLine($"[red bold]{Markup.Escape(lines[0])}[/]");
        }

        foreach (string line in lines.Skip(terminal.IsInteractive ? 1 : 0))
        {
            terminal.Out.WriteLine(line);
        }
    }

    /// <summary>Prints what <c>--verbose</c> adds to a report.</summary>
    public static void WriteDetails(ShownFailure shown, IReadOnlyList<KeyValuePair<string, string>> options, Terminal terminal)
    {
        ViolationView.WritePlace(shown.Run.Violation!, terminal);
        ViolationView.WriteOptions(options, terminal);
        foreach (string line in shown.Outcome?.Result.Violation is { } complete ? OutputTail.Of(complete) : [])
        {
            terminal.Out.WriteLine($"  {line}");
        }
    }
}
