using System.Globalization;
using SimGraph.Simulation.Exploration.Guidance;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the statistics of a guided campaign, and an estimate of what remains unseen.</summary>
internal static class GuidedView
{
    // An event that has not occurred in n independent runs has a probability of at most 3/n, with 95 % confidence.
    private const double RuleOfThree = 3;

    public static void Write(GuidedReport report, Terminal terminal)
    {
        terminal.Out.WriteLine();
        ViolationView.Line(terminal, "runs", $"{Quantity.Count(report.Runs)}, {Quantity.Count(report.FreshRuns)} of them fresh; "
            + $"{Quantity.Count(report.Steps)} steps");
        ViolationView.Line(terminal, "time", $"{Quantity.Time(report.WallTime)}, {Quantity.Time(report.CpuTime)} of processor time");
        ViolationView.Line(
            terminal, "seen", $"{Quantity.Count(report.Pairs)} pairs of events, {Quantity.Count(report.FreshPairs)} by fresh runs; "
                + $"{Quantity.Count(report.Kept, "run")} kept; nothing new in the last {Quantity.Count(report.RunsSinceNew)}");
        WriteEstimate(report, terminal);
        if (report.IsFlat)
        {
            terminal.Out.WriteLine("Ended because runs showed nothing new.");
        }
    }

    private static void WriteEstimate(GuidedReport report, Terminal terminal)
    {
        if (report.FreshRuns == 0)
        {
            return;
        }

        ViolationView.Line(
            terminal,
            "unseen",
            string.Create(CultureInfo.InvariantCulture, $"one more fresh run shows a new pair with a probability of about "
                + $"{report.NewChance:0.####} (Good-Turing); fresh runs can show about {report.UnseenLeast:0} more, or more than that "
                + $"(Chao)"));
        if (report.Findings.Count == 0)
        {
            ViolationView.Line(
                terminal,
                "risk",
                string.Create(CultureInfo.InvariantCulture, $"fewer than one in {Math.Max(1, report.FreshRuns / RuleOfThree):0} fresh "
                    + $"runs violates anything that is checked, with 95 % confidence; that says nothing of what no run of this scenario "
                    + $"does"));
        }
    }
}
