using System.Globalization;
using SimGraph.Simulation.Reports.Stories;

namespace SimGraph.Simulation.Reports;

/// <summary>The report of a failure: what was violated, what led to it, and the command that repeats it.</summary>
internal sealed class FailureReport(RecordedRun run)
{
    /// <summary>Named lines that follow the command, such as the path of the page.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> More { get; init; } = [];

    /// <summary>The first line is the heading.</summary>
    public IReadOnlyList<string> Lines() =>
    [
        StoryText.Printable($"{run.Violation!.Class.ToString().ToUpperInvariant()} {run.Violation.Name}", int.MaxValue),
        .. ViolationLines.Of(run).Select(static line => $"  {line}"),
        .. run.Story.Faults is [_, ..] faults ? [$"  {faults}"] : Array.Empty<string>(),
        .. StoryLines().Select(static line => $"  {line}"),
        .. More.Prepend(new("reproduce", run.Repeat)).Where(static line => line.Value.Length > 0)
            .Select(static line => $"  {line.Key,-10} {line.Value}"),
    ];

    /// <summary>The story with its heading; no lines if it is empty.</summary>
    public IEnumerable<string> StoryLines() => run.Story.Lines.Count == 0 ? [] : run.Story.Lines
        .Select(static line => string.Create(CultureInfo.InvariantCulture, $"{line.At.TotalSeconds,7:0.000} s  {line.Text}"))
        .Prepend("What happened:");

    public override string ToString() => string.Join('\n', Lines());
}
