namespace SimGraph.Hosting.Model.Requests;

/// <summary>One execution of a request, with at most one fault. Unlike a position, the name of a call survives new connections.</summary>
internal sealed record RequestTrial(TrialKind Kind)
{
    /// <summary>Long enough for a request that does not wait for the held one, and shorter than the usual timeouts of a call.</summary>
    public static readonly TimeSpan HoldTime = TimeSpan.FromMilliseconds(800);

    /// <summary>The <see cref="Calls.ObservedCall.Name"/> of the call; empty for a reference.</summary>
    public string Call { get; init; } = string.Empty;

    /// <summary>How many calls with this name precede it.</summary>
    public int Occurrence { get; init; }

    /// <summary>Whether the call belongs to the background work of the host, and not to the request.</summary>
    public bool IsBackground { get; init; }

    /// <summary>An index into <see cref="RequestPlan.Partners"/>.</summary>
    public int? Partner { get; init; }
}
