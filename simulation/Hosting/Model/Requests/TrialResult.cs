namespace SimGraph.Hosting.Model.Requests;

/// <summary>What a trial has shown.</summary>
/// <param name="Trial">The trial.</param>
/// <param name="First">The state after the first request, or after both requests of an overlap.</param>
internal sealed record TrialResult(RequestTrial Trial, RequestOutcome First)
{
    /// <summary>False for a reference, and if the call has not occurred again, for example because of a cache.</summary>
    public bool HasStruck { get; init; }

    /// <summary>
    /// The state after the second request of a reference, or after the client has repeated a request that has failed or was cancelled.
    /// Its rows and effects include those of <see cref="First"/>, and its calls and exceptions do not.
    /// </summary>
    public RequestOutcome? Second { get; init; }
}
