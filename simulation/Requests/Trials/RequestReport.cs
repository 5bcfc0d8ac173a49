using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>What a run has observed for its <see cref="RequestPlan"/>.</summary>
internal sealed record RequestReport
{
    /// <summary>All routes of the hosts that have been started.</summary>
    public IReadOnlyList<Route> Routes { get; init; } = [];

    /// <summary>The requests that have ended, except the target.</summary>
    public IReadOnlyList<ObservedRequest> Requests { get; init; } = [];

    /// <summary>
    /// From screening: <see cref="Reference.Once"/>, and twice each: <see cref="Reference.Sequence"/>, and both orders with each partner
    /// that has trials. The rows are restored in between, and sequences are not. A direct request has a single execution.
    /// </summary>
    public IReadOnlyList<TrialResult> References { get; init; } = [];

    public IReadOnlyList<TrialResult> Trials { get; init; } = [];

    /// <summary>
    /// The trials that screening has not finished, because one has damaged the process, or because the request is direct. If the run has
    /// failed, the first of them was under way.
    /// </summary>
    public IReadOnlyList<RequestTrial> Remaining { get; init; } = [];

    /// <summary>The partner that screening has appended to those of its plan, if any.</summary>
    public RequestMessage? FreshCopy { get; init; }

    /// <summary>Why screening has made no trials, if it knows.</summary>
    public CoverageGap? Obstacle { get; init; }

    /// <summary>How long the background work of the host needs to react to a request.</summary>
    public TimeSpan Settling { get; init; }

    /// <summary>Null unless the run has watched its idle host for the whole time.</summary>
    public HostSurvey? Survey { get; init; }

    /// <summary>Whether the test has received the successful answer of the trial, so that the verdict of the run is the test's.</summary>
    public bool HasTestContinued { get; init; }

    /// <summary>What could not be observed, such as a table that is too large.</summary>
    public IReadOnlyList<CoverageGap> Gaps { get; init; } = [];

    /// <summary>The tables, columns and calls that the outcomes omit, because the idle host changes them too.</summary>
    public IReadOnlyList<IdleChange> IdleChanges { get; init; } = [];
}
