using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>What a trial has shown.</summary>
/// <param name="Trial">The trial.</param>
/// <param name="First">The state after the first request, or after both requests of an overlap.</param>
internal sealed record TrialResult(RequestTrial Trial, RequestOutcome First)
{
    /// <summary>
    /// Whether it has taken place. False for a reference, if its call has not occurred, and if it is left to a run of its own.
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

    /// <summary>The answer of a host with empty caches, for comparison with <see cref="Second"/>.</summary>
    public RequestOutcome? Fresh { get; init; }

    /// <summary>The answer of one more host with empty caches. It reveals what each load generates, such as a random tag.</summary>
    public RequestOutcome? FreshAgain { get; init; }

    /// <summary>The answer to a command with the old caches, after <see cref="Fresh"/>.</summary>
    public RequestOutcome? CachedAgain { get; init; }

    /// <summary>If the partner reads: its execution with empty caches, and then several such executions of the request.</summary>
    public IReadOnlyList<RequestOutcome> Cold { get; init; } = [];

    /// <summary>Whether it shows nothing, because its state could not be reached, or the caller gave up during a long hold.</summary>
    public bool IsVoid { get; init; }

    /// <summary>The same requests of a probe without its peculiarity: with no full batch, or at another full hour.</summary>
    public RequestOutcome? Control { get; init; }

    /// <summary>After how much of a long hold the application's own timeout has ended the call; null if it has not.</summary>
    public TimeSpan? TimedOutAfter { get; init; }

    /// <summary>A state that this probe has found, and that is worth a screening of its own.</summary>
    public TrialState? FoundState { get; init; }

    /// <summary>The rows that SimGraph has added for <see cref="StateKind.ManyRows"/>, as they were before the request.</summary>
    public IReadOnlyList<RowChange> CopiedRows { get; init; } = [];

    /// <summary>Returns <see cref="First"/>, and <see cref="Second"/> if there is one.</summary>
    public RequestOutcome[] Outcomes() => Second is null ? [First] : [First, Second];
}
