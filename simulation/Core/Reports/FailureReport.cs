using System.Globalization;

namespace SimGraph.Simulation.Reports;

/// <summary>The report of a failure: what was violated, what led to it, and the command that repeats it.</summary>
internal sealed class FailureReport(RecordedRun run)
{
    /// <summary>Named lines that follow the command, such as the path of the page.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> More { get; init; } = [];

    /// <summary>The first line is the heading.</summary>
    public IReadOnlyList<string> Lines() =>
    [
        $"{run.Violation!.Class.ToString().ToUpperInvariant()} {run.Violation.Name}",
        .. run.Violation.Message.Split('\n').Select(static line => $"  {line}"),
        .. run.Story.Lines.Select(static line => string.Create(CultureInfo.InvariantCulture, $"{line.At.TotalSeconds,9:0.000}  {line.Text}")),
        .. More.Prepend(new("reproduce", run.Repeat)).Select(static line => $"  {line.Key,-10} {line.Value}"),
    ];

    public override string ToString() => string.Join('\n', Lines());
}
