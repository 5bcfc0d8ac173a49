namespace SimGraph.Simulation.States;

/// <summary>Why a search has ended: no state is left, the searched code has thrown, or a limit is reached.</summary>
internal enum SearchEnd
{
    Complete,
    Failure,
    Cancelled,
    States,
    Depth,
    Memory,

    /// <summary>A step depends on the order of a set, so the search must begin again with all orders.</summary>
    OrderMatters,

    /// <summary>A state has no step, and is not a valid end, or the model is not meant to stop.</summary>
    Deadlock,

    /// <summary>No state is left. The model can stop, and its goals do not show whether it is meant to.</summary>
    PossibleDeadlock,

    /// <summary>No state is left. The model stops before its goal, and a bound hides whether it is meant to stop at all.</summary>
    PossibleDeadlockAtBound,
}

/// <summary>The result of a <see cref="StateSearch{TState, TStep}"/>.</summary>
/// <param name="States">Distinct states.</param>
/// <param name="Depth">The steps of the longest path. Breadth first, all executions with this many steps were checked.</param>
/// <param name="End">Why the search has ended.</param>
/// <param name="HasReachedGoal">Whether any of the states is a goal.</param>
internal sealed record StateSearchResult(int States, int Depth, SearchEnd End, bool HasReachedGoal)
{
    public Exception? Failure { get; init; }

    /// <summary>The number of states without a step. Only those of a user's model are counted.</summary>
    public int Ends { get; init; }

    /// <summary>Whether a state was skipped that differs from a visited one in the order of a set.</summary>
    public bool HasSkippedOrders { get; init; }
}
