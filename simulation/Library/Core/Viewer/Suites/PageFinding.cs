using SimGraph.Simulation.Reports;

namespace SimGraph.Simulation.Viewer.Suites;

/// <summary>A finding as the page shows it.</summary>
/// <param name="Id">Its address within the page.</param>
/// <param name="Rank">Such as "error" or "accepted".</param>
/// <param name="Title">One sentence.</param>
internal sealed record PageFinding(string Id, string Rank, string Title)
{
    /// <summary>Null unless it is an error.</summary>
    public ErrorBasis? Basis { get; init; }

    /// <summary>Its most relevant source line, such as <c>Cart.cs:12</c>, or those of a stale read and its write.</summary>
    public string? Place { get; init; }

    /// <summary>The line with which it opens; null unless it is about a request.</summary>
    public string? Values { get; init; }

    public string? Repair { get; init; }

    /// <summary>The titles of the further errors that it stands for.</summary>
    public IReadOnlyList<string> SameColumn { get; init; } = [];

    /// <summary>The further tests and routes that have shown it.</summary>
    public IReadOnlyList<string> Also { get; init; } = [];

    /// <summary>The lines of its report, without the story.</summary>
    public IReadOnlyList<string> Explanation { get; init; } = [];

    public IReadOnlyList<SequenceStep> Steps { get; init; } = [];

    public RowTable? Rows { get; init; }

    public IReadOnlyList<SourceExcerpt> Sources { get; init; } = [];

    public string Command { get; init; } = string.Empty;

    /// <summary>The source code of its regression test; empty if it has none.</summary>
    public string Test { get; init; } = string.Empty;

    /// <summary>Sentences that say why it has no such test.</summary>
    public IReadOnlyList<string> TestObstacles { get; init; } = [];

    /// <summary>The <see cref="PageData"/> of its run; null if the events have not been collected.</summary>
    public byte[]? Threads { get; init; }
}
