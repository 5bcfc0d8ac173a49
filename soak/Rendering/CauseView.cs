using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the report of a failure, followed by its cause.</summary>
internal static class CauseView
{
    public static void Write(CauseReport report, Terminal terminal)
    {
        string end = report.IsFinished ? string.Empty : "; ended before everything was tried";
        var failure = new FailureReport(report.Run!)
        {
            Notes = report.Runs == 0 && report.IsFinished ? []
                : [new("tried", $"{Quantity.Count(report.Runs, "run")} in {Quantity.Time(report.Elapsed)}{end}")],
        };
        foreach (string line in (string[])[string.Empty, .. failure.Lines(), string.Empty, .. CauseText.Of(report)])
        {
            terminal.Out.WriteLine(line);
        }
    }
}
