using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Driver.Tests.Suites;

/// <summary>Which findings fail the command, besides errors.</summary>
internal sealed record FailPolicy
{
    /// <summary>All warnings, except harmless leaks and races.</summary>
    public bool Warnings { get; init; }

    public bool Races { get; init; }

    public bool Leaks { get; init; }

    public bool AlwaysFailing { get; init; }

    /// <summary>Whether a limit must not leave tests or requests untried, and no run may have a gap.</summary>
    public bool Incomplete { get; init; }

    /// <summary>The largest margin that fails; null if none does.</summary>
    public TimeSpan? Margin { get; init; }

    public bool Forbids(TestFinding finding) => finding switch
    {
        { Rank: FindingRank.AlwaysFails } => AlwaysFailing,
        { Rank: not FindingRank.Warning } => false,
        { Result.Verdict: TestVerdict.Leak } => Leaks || (Warnings && !finding.Result.IsHarmless),
        { Result.Verdict: TestVerdict.DataRace } => Races || (Warnings && !finding.Result.IsHarmless),
        { Result.Verdict: TestVerdict.CollectionRace } when Races => true,
        _ => Warnings || finding.Margin <= Margin,
    };
}
