using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Trials;

/// <summary>What a trial has shown.</summary>
/// <param name="Trial">The trial.</param>
/// <param name="First">The state after the first request, or after both requests of an overlap.</param>
internal sealed record TrialResult(RequestTrial Trial, RequestOutcome First)
{
    /// <summary>
    /// Whether it has taken place. False for a reference, and if its call has not occurred.
    /// </summary>
    public bool IsInjected { get; init; }

    /// <summary>
    /// The state after the second request of a reference, or after the client has repeated a request that has failed or was cancelled.
    /// Its rows and effects include those of <see cref="First"/>, and its calls and exceptions do not.
    /// </summary>
    public RequestOutcome? Second { get; init; }

    /// <summary>The states during the following hour, in which the client repeats a request that has not succeeded.</summary>
    public IReadOnlyList<RequestOutcome> Later { get; init; } = [];

    /// <summary>Whether that whole hour could be observed.</summary>
    public bool HasWaited { get; init; }

    /// <summary>The pause between the reads that have kept a stale entry of a cache in use; zero if the pauses have grown.</summary>
    public TimeSpan ReadPeriod { get; init; }

    /// <summary>A clock of the application that has not seen that time pass.</summary>
    public string? FrozenClock { get; init; }

    /// <summary>Whether the rows are those of a later moment, at which a worker has taken up the work again.</summary>
    public bool IsResumed { get; init; }

    /// <summary>The minutes between the fault and <see cref="Second"/>, if that is one of the <see cref="Later"/> retries.</summary>
    public int? RetryMinutes { get; init; }

    /// <summary>Whether the request was answered while its call was held.</summary>
    public bool AnswersEarly { get; init; }

    /// <summary>What has not been returned, such as "connection"; null if everything has.</summary>
    public string? Leak { get; init; }

    /// <summary>
    /// The states after each <see cref="RequestTrial.FurtherRequest"/> of the following hour, with all calls since the end of the trial.
    /// </summary>
    public IReadOnlyList<RequestOutcome> Further { get; init; } = [];

    /// <summary>Null unless a graceful stop has left something running.</summary>
    public StopEvidence? Stop { get; init; }

    public IReadOnlyList<Control> Controls { get; init; } = [];

    /// <summary>
    /// Whether the trial is meaningless, because its state could not be reached, or the caller timed out while its call was held.
    /// </summary>
    public bool IsVoid { get; init; }

    /// <summary>After how much of a long hold the application's own timeout has ended the call; null if it has not.</summary>
    public TimeSpan? TimedOutAfter { get; init; }

    /// <summary>A state that this probe has found, and that is worth a screening of its own.</summary>
    public TrialState? FoundState { get; init; }

    /// <summary>The rows that SimGraph has added for <see cref="StateKind.ManyRows"/>, as they were before the request.</summary>
    public IReadOnlyList<RowChange> CopiedRows { get; init; } = [];

    /// <summary>Returns <see cref="First"/>, and <see cref="Second"/> if there is one.</summary>
    public RequestOutcome[] Outcomes() => Second is null ? [First] : [First, Second];

    public RequestOutcome[] ControlsOf(ControlKind kind) => [.. from control in Controls where control.Kind == kind select control.Outcome];

    /// <summary>Adds a control. Null stands for one that could not be executed.</summary>
    public TrialResult With(ControlKind kind, RequestOutcome? outcome) =>
        outcome is null ? this : this with { Controls = [.. Controls, new(kind, outcome)] };
}
