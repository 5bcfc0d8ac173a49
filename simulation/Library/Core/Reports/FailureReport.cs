using System.Globalization;
using SimGraph.Simulation.Reports.Stories;

namespace SimGraph.Simulation.Reports;

/// <summary>The report of a failure: what was violated, what led to it, and the command that repeats it.</summary>
internal sealed class FailureReport(RecordedRun run)
{
    /// <summary>Named lines that follow the command, such as the path of the page.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> More { get; init; } = [];

    public Finding ToFinding()
    {
        var finding = new Finding(run.Violation!, FindingRank.Error);
        string[] faults = run.Story.Faults is [_, ..] sentence ? [sentence] : [];
        return finding with
        {
            Heading = StoryText.Printable(finding.Heading, int.MaxValue),
            Story = [.. ViolationLines.Of(run), .. faults, .. StoryLines(), .. WaitLines()],
            Command = run.Repeat,
            Notes = More,
        };
    }

    /// <summary>The first line is the heading.</summary>
    public IReadOnlyList<string> Lines() => ToFinding().Lines();

    /// <summary>The story with its heading; no lines if it is empty.</summary>
    public IEnumerable<string> StoryLines() => run.Story.Lines.Count == 0 ? [] : run.Story.Lines
        .Select(static line => string.Create(CultureInfo.InvariantCulture, $"{line.At.TotalSeconds,7:0.000} s  {line.Text}"))
        .Prepend("What happened:");

    public override string ToString() => string.Join('\n', Lines());

    private IEnumerable<string> WaitLines() => run.Violation!.Waits is [] ? []
        : run.Violation.Waits.Select(static chain => $"  {StoryText.Printable(chain, int.MaxValue)}").Prepend("What waits, and where:");
}
