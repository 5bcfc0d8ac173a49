using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.Results;

/// <summary>One test case of a JUnit or TRX file: a test method, a route, or a scenario with a profile.</summary>
internal sealed record ResultRow(string Suite, string Class, string Name, TimeSpan Elapsed)
{
    public IReadOnlyList<Failure> Failures { get; init; } = [];

    /// <summary>Why the row has not passed, although it may have no failure; null if nothing prevents it from passing.</summary>
    public string? SkipReason { get; init; }

    /// <summary>Warnings and accepted findings.</summary>
    public string Notes { get; init; } = string.Empty;

    /// <summary>Its name in a text.</summary>
    public string Title { get; init; } = $"{Class}.{Name}";

    public bool HasFailed => Failures.Count > 0;

    public bool IsSkipped => !HasFailed && SkipReason is not null;

    /// <summary>The skipped row of something that whole runs have not checked.</summary>
    public static ResultRow OfGap(string gap) =>
        new(Finding.Simulation, "gaps", gap, TimeSpan.Zero) { Title = "a gap of the runs", SkipReason = $"not checked: {gap}" };

    public static ResultRow Inconclusive(string reason) => new(Finding.Simulation, "campaign", "conclusive", TimeSpan.Zero)
    {
        Failures = [new("inconclusive", reason.Split('\n')[0], reason)],
    };

    internal sealed record Failure(string Type, string Summary, string Details)
    {
        public static Failure Of(Finding finding) => new(finding.Name, finding.Violation.Message.Split('\n')[0], finding.ToString());
    }
}
