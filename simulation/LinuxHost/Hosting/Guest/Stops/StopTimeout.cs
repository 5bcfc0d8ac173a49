using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>A time limit that has ended the wait of a stop.</summary>
/// <param name="Outcome">Whose limit it was.</param>
/// <param name="Work">The work for which the stop has waited; null if none was left.</param>
/// <param name="Awaited">The description of that work at that moment.</param>
internal sealed record StopTimeout(StopOutcome Outcome, StartedWork? Work, ObservedWork? Awaited)
{
    /// <summary>The end of the stop's own wait; null for the limit of its caller.</summary>
    public StopStep? Step { get; init; }

    public int Milliseconds { get; init; }

    /// <summary>Whether the stop has only paused again and again, so that it is not known what it has waited for.</summary>
    public bool IsOfPolling { get; init; }

    /// <summary>Whether the work was still alive when it had had time to unwind after the stop.</summary>
    public bool HasWorkSurvived { get; set; }

    /// <summary>Whether the stop has ended the work in another way. Read it inside <c>Caller.Unsimulated</c>.</summary>
    public bool HasEndedWork =>
        Work is { IsAlive: false } && !HasWorkSurvived && Awaited!.State is not (WorkState.NeverBegan or WorkState.HasFailed);
}
