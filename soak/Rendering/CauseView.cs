using SimGraph.Simulation.Exploration.Causes;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints a run's violation, followed by its cause.</summary>
internal static class CauseView
{
    public static void Write(CauseReport report, Terminal terminal)
    {
        terminal.Out.WriteLine();
        ViolationView.WriteHead(report.Outcome.Result.Violation!, terminal);
        ViolationView.Line(terminal, "choices", Quantity.Count(report.Choices));
        string end = report.IsFinished ? string.Empty : "; ended before everything was tried";
        ViolationView.Line(terminal, "tried", $"{Quantity.Count(report.Runs)} runs in {Quantity.Time(report.Elapsed)}{end}");
        terminal.Out.WriteLine();
        foreach (string line in CauseText.Of(report))
        {
            terminal.Out.WriteLine(line);
        }
    }
}
