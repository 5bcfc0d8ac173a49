using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>A report for the terminal, or in Markdown for the summary of a CI job.</summary>
internal static class TextReport
{
    public static string Plain(SoakReport report) => Write(report, static (_, text) => text, static text => text);

    public static string Markdown(SoakReport report) => MarkdownReport.Fit(
        Write(report, static (level, text) => $"{new string('#', level)} {MarkdownReport.Escape(text)}", MarkdownReport.Escape),
        GitHubLimits.StepSummaryBytes);

    private static string Write(SoakReport report, Func<int, string, string> heading, Func<string, string> paragraph)
    {
        List<string> blocks = [heading(2, report.Verdict), .. report.Summary.Select(paragraph)];
        foreach (SoakFailure failure in report.Failures)
        {
            blocks.AddRange(heading(3, report.TitleOf(failure)), paragraph(SoakReport.HistoryOf(failure)));
            if (failure.Occurred && !report.IsAccepted(failure))
            {
                blocks.Add(MarkdownReport.CodeBlock(report.DetailsOf(failure)));
            }
        }

        return SafeText.Of($"{string.Join("\n\n", blocks)}\n");
    }
}
