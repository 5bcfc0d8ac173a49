using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Which findings fail the command. By default, all errors do.</summary>
internal sealed record FailPolicy
{
    /// <summary>Whether errors that rest on an assumption pass, unless another member names their kind.</summary>
    public bool OnlyWitnessed { get; init; }

    /// <summary>Overrides <see cref="OnlyWitnessed"/>.</summary>
    public bool AllErrors { get; init; }

    /// <summary>All warnings, except harmless leaks and races.</summary>
    public bool Warnings { get; init; }

    public bool Races { get; init; }

    public bool Leaks { get; init; }

    public bool AlwaysFailing { get; init; }

    /// <summary>Whether a limit must not leave tests or requests untried, and no run may have a gap.</summary>
    public bool Incomplete { get; init; }

    /// <summary>A test fails the command if a thread delay of at most this length makes it fail; null if no such test does.</summary>
    public TimeSpan? Margin { get; init; }

    public TestFinding Apply(TestFinding finding) => finding with { IsForbidden = Forbids(finding), IsTolerated = Tolerates(finding) };

    // An error is never tolerated if the same finding would fail the command as a warning.
    private bool Tolerates(TestFinding finding) =>
        OnlyWitnessed && !AllErrors && finding.IsAssumed && !Forbids(finding with { Rank = FindingRank.Warning });

    private bool Forbids(TestFinding finding) => finding switch
    {
        { Rank: FindingRank.AlwaysFails } => AlwaysFailing,
        { Rank: not FindingRank.Warning } => false,
        { Result.Verdict: TestVerdict.Leak } => Leaks || (Warnings && !finding.Result.IsHarmless),
        { Result.Verdict: TestVerdict.DataRace } => Races || (Warnings && !finding.Result.IsHarmless),
        { Result.Verdict: TestVerdict.CollectionRace } when Races => true,
        _ => Warnings || finding.Margin <= Margin,
    };
}
