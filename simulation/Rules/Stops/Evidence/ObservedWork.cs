namespace SimGraph.Rules.Stops.Evidence;

/// <summary>A task, a thread, a timer or a resource, as a finding shows it.</summary>
/// <param name="Name">Such as <c>Poller.PollAsync</c>, "a timer of Heartbeat" or "the socket of port 80".</param>
internal sealed record ObservedWork(string Name)
{
    /// <summary>The name of the class whose code it runs; null if that is unknown.</summary>
    public string? Class { get; init; }

    /// <summary>The class of its nearest owner, if that is an object which the stopped one has created.</summary>
    public string? Child { get; init; }

    public bool IsTimer { get; init; }

    public WorkState State { get; init; }

    public bool WaitsForOtherCode => State is WorkState.WaitsForSignal or WorkState.WaitsForPromise;

    /// <summary>False if the user's code neither runs in it nor waits for it, as with an idle socket.</summary>
    public bool RunsOwnCode { get; init; } = true;

    /// <summary>Whether it takes something from other tests, such as a port or a thread of the pool.</summary>
    public bool IsShared { get; init; }

    /// <summary>Its start, and what it has done or waits for.</summary>
    public IReadOnlyList<StopStep> Steps { get; init; } = [];
}
