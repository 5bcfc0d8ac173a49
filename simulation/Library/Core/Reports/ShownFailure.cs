using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Viewer;

namespace SimGraph.Simulation.Reports;

/// <summary>The failing run that a report shows, and what the report says about its origin and its files.</summary>
/// <param name="Run">A run with a violation. It has no events if it could not be repeated.</param>
internal sealed record ShownFailure(RecordedRun Run)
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
    public ShownFailure With(string name, string? text) => text is null ? this : this with { Notes = [.. Notes, new(name, text)] };

    /// <summary>Warns if shrinking has replaced the run by an unrelated one.</summary>
    public ShownFailure WithOrigin(ShrinkReport report) =>
        With("note", report.IsOfOtherSchedule ? ShrinkReport.OtherScheduleWarning : null);

    /// <summary>Establishes whether the failure needs its faults, by running variants of it.</summary>
    /// <param name="repeat">See <see cref="SimilarRunSearch"/>.</param>
    /// <param name="findsSimilar">Whether to search for the most similar passing run too, which the page shows.</param>
    /// <param name="cancellation">Ends the variants.</param>
    public ShownFailure WithVariants(Func<ScenarioRequest, ScenarioOutcome> repeat, bool findsSimilar, CancellationToken cancellation)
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
    public ShownFailure WithPage(string? path)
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

    public FailureReport ToReport() => new(Run) { More = Notes };
}
