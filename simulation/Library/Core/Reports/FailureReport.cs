using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Viewer;

namespace SimGraph.Simulation.Reports;

// A failure has three forms. A search returns a ViolationGroup, which has no events. FailureAnalysis runs it again, and makes this report
// of it. Its Finding has only what result files, baselines and soak state need, and is the same for tests, requests and scenarios.
/// <summary>The report of a failing run: what was violated, what led to it, the command that repeats it, and its files.</summary>
/// <param name="Run">A run with a violation. It has no events if it could not be repeated.</param>
internal sealed record FailureReport(RecordedRun Run)
{
    /// <summary>The outcome of that run; null if it could not be repeated.</summary>
    public ScenarioOutcome? Outcome { get; init; }

    /// <summary>The shrunk case that is shown; null if the original run is shown.</summary>
    public FailingCase? Smallest { get; init; }

    /// <summary>The path of the recording of <see cref="Smallest"/>.</summary>
    public string? Recording { get; init; }

    /// <summary>The path of its page; null if none was written.</summary>
    public string? Page { get; init; }

    /// <summary>Named lines that follow the command in the report.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Notes { get; init; } = [];

    /// <summary>Adds a note, unless its text is null.</summary>
    public FailureReport With(string name, string? text) => text is null ? this : this with { Notes = [.. Notes, new(name, text)] };

    /// <summary>Warns if shrinking has replaced the run by an unrelated one.</summary>
    public FailureReport WithOrigin(ShrinkReport report) =>
        With("note", report.IsOfOtherSchedule ? ShrinkReport.OtherScheduleWarning : null);

    /// <summary>Establishes whether the failure needs its faults, by running variants of it.</summary>
    /// <param name="repeat">See <see cref="SimilarRunSearch"/>.</param>
    /// <param name="findsSimilar">Whether to search for the most similar passing run too, which the page shows.</param>
    /// <param name="cancellation">Ends the variants.</param>
    public FailureReport WithVariants(Func<ScenarioRequest, ScenarioOutcome> repeat, bool findsSimilar, CancellationToken cancellation)
    {
        if (Run is not { Violation.Class: not ViolationClass.Nondeterminism, Events.Count: > 0 } || cancellation.IsCancellationRequested)
        {
            return this;
        }

        var search = new SimilarRunSearch(Run, repeat, cancellation);
        Run.Need = Run.Need == FaultNeed.Unknown ? search.FindNeed() : Run.Need;
        Run.Similar = findsSimilar ? search.Find() : null;
        return With("passes", Run.Similar?.Difference ?? (Run.Need == FaultNeed.Needed ? "without faults" : null));
    }

    /// <summary>Writes the page. A file that cannot be written becomes a note, because it must not hide the failure.</summary>
    /// <param name="path">The path without an extension; null to write nothing.</param>
    public FailureReport WithPage(string? path)
    {
        if (path is null || Run.Events.Count == 0)
        {
            return this;
        }

        string page = $"{path}.html";
        try
        {
            WholeFile.Write(page, RunPage.Write(Run));
            return With("page", page) with { Page = page };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return With("page", $"none: {exception.Message}");
        }
    }

    public Finding ToFinding()
    {
        var finding = new Finding(Run.Violation!, FindingRank.Error);
        string[] faults = Run.Story.Faults is [_, ..] sentence ? [sentence] : [];
        return finding with
        {
            Heading = StoryText.Printable(finding.Heading, int.MaxValue),
            Story = [.. ViolationLines.Of(Run), .. faults, .. StoryLines(), .. WaitLines()],
            Command = Run.Repeat,
            Notes = Notes,
        };
    }

    /// <summary>The first line is the heading.</summary>
    public IReadOnlyList<string> Lines() => ToFinding().Lines();

    /// <summary>The story with its heading; no lines if it is empty.</summary>
    public IEnumerable<string> StoryLines() => Run.Story.Lines.Count == 0 ? [] : Run.Story.Lines
        .Select(static line => string.Create(CultureInfo.InvariantCulture, $"{line.At.TotalSeconds,7:0.000} s  {line.Text}"))
        .Prepend("What happened:");

    public override string ToString() => string.Join('\n', Lines());

    private IEnumerable<string> WaitLines() => Run.Violation!.Waits is [] ? []
        : Run.Violation.Waits.Select(static chain => $"  {StoryText.Printable(chain, int.MaxValue)}").Prepend("What waits, and where:");
}
