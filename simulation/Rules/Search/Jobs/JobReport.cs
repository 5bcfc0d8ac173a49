using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Jobs;

/// <summary>What a run has observed for its <see cref="SearchJob"/>.</summary>
internal abstract record JobReport
{
    /// <summary>What could not be tried or observed, such as a table that is too large.</summary>
    public IReadOnlyList<CoverageGap> Gaps { get; init; } = [];
}

/// <summary>The report of an <see cref="ObserveJob"/>.</summary>
internal sealed record ObserveReport : JobReport
{
    /// <summary>All routes of the hosts that have been started.</summary>
    public IReadOnlyList<Route> Routes { get; init; } = [];

    /// <summary>Those of them whose handlers have no code of the user.</summary>
    public IReadOnlyList<Route> PackageRoutes { get; init; } = [];

    public IReadOnlyList<ObservedRequest> Requests { get; init; } = [];
}

/// <summary>The report of a <see cref="ScreenJob"/>.</summary>
internal sealed record ScreenReport : JobReport
{
    /// <summary>
    /// <see cref="Reference.Once"/>, and at least twice each: <see cref="Reference.Sequence"/>, and both orders with each partner that has
    /// trials. The rows are restored in between, and sequences are not. A direct request has a single execution.
    /// </summary>
    public IReadOnlyList<TrialResult> References { get; init; } = [];

    public IReadOnlyList<TrialResult> Trials { get; init; } = [];

    /// <summary>The trials that it has skipped because they have passed in the <see cref="ScreenJob.Batch"/>.</summary>
    public IReadOnlyList<EarlierTrial> Cleared { get; init; } = [];

    /// <summary>The trials that cannot be screened, for example because they fill a cache in memory.</summary>
    public IReadOnlyList<RequestTrial> NeedOwnRuns { get; init; } = [];

    /// <summary>The trials for a later screening.</summary>
    public IReadOnlyList<PlannedTrial> Remaining { get; init; } = [];

    /// <summary>The trial that was next or under way when the host was damaged or the budget ended; null after the whole pass.</summary>
    public RequestTrial? EndedAt { get; init; }

    /// <summary>The partner that screening has appended to those of its plan, if any.</summary>
    public RequestMessage? FreshCopy { get; init; }

    /// <summary>Why screening has made no trials, if it knows.</summary>
    public CoverageGap? Obstacle { get; init; }

    /// <summary>See <see cref="RequestPlan.Cooldown"/>.</summary>
    public TimeSpan Cooldown { get; init; }

    public IdleHost Idle { get; init; } = new(TimeSpan.Zero);

    /// <summary>See <see cref="ScreenJob.Derived"/>.</summary>
    public IEnumerable<RequestTrial> Derived => Remaining.Select(static one => one.Trial).Where(static trial => trial.IsDerived);

    /// <summary>All of its trials, executed or not.</summary>
    public IEnumerable<RequestTrial> Planned =>
        [.. Trials.Select(static one => one.Trial), .. NeedOwnRuns, .. Remaining.Select(static one => one.Trial)];
}

/// <summary>The report of a <see cref="BatchJob"/>.</summary>
/// <param name="Items">One for each item; null if the run has not reached that request.</param>
internal sealed record BatchReport(IReadOnlyList<ScreenReport?> Items) : JobReport;

/// <summary>The report of a <see cref="ConfirmJob"/>.</summary>
/// <param name="Result">Null if the run has not reached its trial.</param>
internal sealed record ConfirmReport(TrialResult? Result) : JobReport
{
    /// <summary>Whether the test has continued with the successful response of the trial, so that its failure would count.</summary>
    public bool IsJudgedByTest { get; init; }

    public SentUrls Urls { get; init; } = new();
}
