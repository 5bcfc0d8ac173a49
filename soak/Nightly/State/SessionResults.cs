using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.State;

/// <summary>What a report says about a session. It is kept in memory, so that a report is possible without the database.</summary>
internal sealed record SessionResults
{
    /// <summary>Of all sessions.</summary>
    public IReadOnlyList<SoakFailure> Failures { get; init; } = [];

    public IReadOnlyList<ScenarioTotals> Totals { get; init; } = [];

    public CanaryResult? Canary { get; init; }

    /// <summary>See <see cref="SoakHistory.UnmetPremises"/>.</summary>
    public string? UnmetPremises { get; init; }

    /// <summary>See <see cref="SoakHistory.Sessions"/>.</summary>
    public IReadOnlyList<SessionTotals> Sessions { get; init; } = [];

    /// <summary>See <see cref="SoakHistory.ProbesMissed"/>.</summary>
    public IReadOnlyList<IGrouping<string, string>> ProbesMissed { get; init; } = [];

    /// <summary>See <see cref="SoakHistory.ProbeGaps"/>.</summary>
    public IReadOnlyList<ProbeGap> ProbeGaps { get; init; } = [];

    /// <summary>Adds turns that these results do not include yet.</summary>
    public SessionResults Plus(IReadOnlyList<(Turn Turn, TurnResult Result)> turns, string revision)
    {
        IEnumerable<ScenarioTotals> added = turns.Select(static one =>
            new ScenarioTotals(one.Turn.Scenario, one.Turn.Profile, one.Result.Runs, one.Result.VirtualTime, one.Result.CpuTime));
        IEnumerable<ScenarioTotals> totals = Totals.Concat(added).GroupBy(static total => (total.Scenario, total.Profile))
            .Select(static group => group.Aggregate(static (sum, next) => sum.Plus(next)));
        IEnumerable<SoakFailure> found = turns.SelectMany(
            static one => one.Result.Violations, (one, violation) => FailureOf(violation, one.Turn, one.Result.Runs, revision));
        return this with
        {
            Totals = [.. totals],
            Failures = [.. found.UnionBy(Failures, static failure => failure.Signature)],
        };
    }

    private SoakFailure FailureOf(RunSummaryViolation violation, Turn turn, long runs, string revision)
    {
        var failure = new SoakFailure
        {
            Scenario = turn.Scenario,
            Class = violation.Class,
            Name = violation.ToSignature(),
            Message = violation.Message,
            Profile = turn.Profile,
            Seed = violation.Seed,
            Variant = violation.Sweep is { } sweep ? Variant.Parse(sweep) : turn.Variant,
            Artifact = violation.Artifact,
            FirstRevision = revision,
            FirstSeen = DateTimeOffset.UtcNow,
            LastSeen = DateTimeOffset.UtcNow,
            FailedRuns = violation.Runs,
            RunsUntilLast = runs,
            Status = FailureStatus.New,
        };
        return Failures.FirstOrDefault(one => one.Signature == failure.Signature) switch
        {
            { Occurred: true } seen => seen,
            { Status: FailureStatus.Unseen } known =>
                failure with { Status = FailureStatus.Known, FirstRevision = known.FirstRevision, FirstSeen = known.FirstSeen },
            _ => failure,
        };
    }
}
