using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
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

    public ShownFailure With(string name, string text) => this with { Notes = [.. Notes, new(name, text)] };

    /// <summary>Searches for the most similar passing run, which the page shows. See <see cref="SimilarRunSearch"/>.</summary>
    public ShownFailure WithSimilar(Func<ScenarioRequest, ScenarioOutcome> repeat, CancellationToken cancellation)
    {
        Run.Similar = new SimilarRunSearch(Run, repeat).Find(cancellation);
        return Run.Similar is { } similar ? With("passes", similar.Difference) : this;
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
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(page))!);
            File.WriteAllText(page, RunPage.Write(Run));
            return With("page", page) with { Page = page };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return With("page", $"none: {exception.Message}");
        }
    }

    public FailureReport ToReport() => new(Run) { More = Notes };
}
