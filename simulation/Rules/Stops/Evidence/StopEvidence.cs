namespace SimGraph.Rules.Stops.Evidence;

/// <summary>One stop of an owner, and the work that has outlasted it. It has facts, but no rank.</summary>
/// <param name="Owner">What is stopped.</param>
/// <param name="Name">Follows "after" in a title, such as <c>Poller.StopAsync</c> or "the test".</param>
internal sealed record StopEvidence(OwnerKind Owner, string Name)
{
    public const string StopOfHost = "Host.StopAsync";

    public StopOutcome Outcome { get; init; }

    /// <summary>The work for which the stop has waited in vain; null if none is known.</summary>
    public ObservedWork? Awaited { get; init; }

    /// <summary>Whether the stop has ended <see cref="Awaited"/> in another way after its wait had timed out.</summary>
    public bool HasEndedAwaited { get; init; }

    /// <summary>The work that has continued its job after the stop had returned.</summary>
    public ObservedWork? Active { get; init; }

    /// <summary>The work or resource that was still there after it had been given time to end.</summary>
    public ObservedWork? Remaining { get; init; }

    /// <summary>Whether the stop has slept in a loop, in place of a wait that has timed out.</summary>
    public bool HasPolled { get; init; }

    /// <summary>Whether the stop has reported its timeout, by an exception or a <c>bool</c>, to a test that has then passed.</summary>
    public bool IsTimeoutAccepted { get; init; }

    /// <summary>Whether the stop has an argument that may be a key, and has ended some but not all work of one method.</summary>
    public bool HasEndedOnlyPart { get; init; }

    /// <summary>Whether the stop, or one that has called it, returns a task.</summary>
    public bool IsAsynchronous { get; init; } = true;

    /// <summary>Whether the stop has not waited, although its class offers a way to wait for the work.</summary>
    public bool OnlySignals { get; init; }

    /// <summary>Whether the object has a disposal that has not been called yet.</summary>
    public bool PrecedesDisposal { get; init; }

    /// <summary>Whether a later stop, usually the disposal, has ended the work that this one has left.</summary>
    public bool HasSuccessor { get; init; }

    /// <summary>Whether the stop takes a token or a time limit that its caller has left open.</summary>
    public bool HasUnusedLimit { get; init; }

    /// <summary>Whether the simulator has called the stop in place of the test, whose remaining code has not run.</summary>
    public bool IsTestCutShort { get; init; }

    /// <summary>Whether the work may belong to the whole process instead, as that of <c>Main</c> or of a static class does.</summary>
    public bool IsOwnerUncertain { get; init; }

    public PeerFault Peer { get; init; }

    /// <summary>The call of the stop, and its end.</summary>
    public IReadOnlyList<StopStep> Steps { get; init; } = [];

    /// <summary>The name without its class, such as <c>StopAsync</c>.</summary>
    public string Method() => Name[(Name.LastIndexOf('.') + 1)..];
}
