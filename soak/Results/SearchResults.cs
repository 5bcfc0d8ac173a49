using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.Results;

/// <summary>What every command that searches passes to its result files.</summary>
internal sealed record SearchResults(IReadOnlyList<ResultRow> Rows, TimeSpan Elapsed)
{
    /// <summary>In their order, without accepted ones. Whatever fails the command is an error here.</summary>
    public IReadOnlyList<Finding> Findings
    {
        get;
        init => field = [.. value.OrderBy(static finding => finding.Order).DistinctBy(Fingerprint.Of)];
    } = [];

    /// <summary>The findings that the baseline lists.</summary>
    public int Accepted { get; init; }

    /// <summary>Why the absence of further findings proves too little; null if it does not.</summary>
    public string? Shortcoming { get; init; }

    /// <summary>What whole runs have not checked. The <see cref="Rows"/> have a <see cref="ResultRow.OfGap"/> for each.</summary>
    public IReadOnlyList<string> Gaps { get; init; } = [];

    /// <summary>Sentences about what has run.</summary>
    public IReadOnlyList<string> Summary { get; init; } = [];

    /// <summary>Null if the command has reached its regular end.</summary>
    public CommandFailure? Failure { get; private init; }

    /// <summary>The rows for JUnit and TRX. Their readers take a file without a failed case for a pass.</summary>
    public IReadOnlyList<ResultRow> Cases
    {
        get
        {
            bool needsCase = Failure is not null || !Rows.Any(static row => row.HasFailed);
            return needsCase && Shortcoming is { } reason ? [.. Rows, ResultRow.Inconclusive(reason)] : Rows;
        }
    }

    public SearchResults After(CommandFailure? failure) =>
        failure is null ? this : this with { Failure = failure, Shortcoming = failure.Reason };
}
