namespace SimGraph.Simulation.Linearizability;

/// <summary>The sequential specification of the objects in a history. States are immutable values.</summary>
internal interface ISequentialModel<TState, TAction>
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    /// <summary>
    /// Removes operations with an unknown outcome that no response depends on. That keeps the verdict and the order of the others. Each
    /// such write can double the search, and an outage causes hundreds.
    /// </summary>
    IReadOnlyList<Operation<TAction>> WithoutUnobserved(IReadOnlyList<Operation<TAction>> history) => history;

    /// <summary>Splits a history, given in call order, into independent partitions.</summary>
    IReadOnlyList<Partition<TState, TAction>> Split(IReadOnlyList<Operation<TAction>> history);

    /// <summary>
    /// Applies an action. Returns false if its response is impossible in this state; an unknown outcome is always possible.
    /// </summary>
    bool TryStep(TState state, TAction action, out TState next);

    /// <summary>Returns a hash of the state that is the same in every process.</summary>
    ulong Hash(TState state);

    /// <summary>Estimates the memory that a stored state uses, in bytes.</summary>
    int SizeOf(TState state);

    /// <summary>True if the action, given its response, never changes the state.</summary>
    bool IsRead(TAction action);

    /// <summary>Returns the same request with an unknown outcome.</summary>
    TAction Forget(TAction action);

    /// <summary>
    /// False only if the later action would return the same result without the earlier one. An explanation drops a write only if no
    /// remaining operation observes it, so the contradiction that it shows exists in the full history and is not an artifact of the
    /// reduction.
    /// </summary>
    bool Observes(TAction later, TAction earlier);

    /// <summary>Describes the request and, if there is one, the response.</summary>
    string Describe(TAction action);

    string DescribeState(TState state);
}
