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
}

/// <summary>The result of a <see cref="StateSearch{TState, TStep}"/>.</summary>
/// <param name="States">Distinct states.</param>
/// <param name="Depth">The steps of the longest path. Breadth first, all executions with this many steps were checked.</param>
/// <param name="End">Why the search has ended.</param>
/// <param name="HasReachedGoal">Whether any of the states is a goal.</param>
internal sealed record StateSearchResult(int States, int Depth, SearchEnd End, bool HasReachedGoal)
{
    public Exception? Failure { get; init; }
}
