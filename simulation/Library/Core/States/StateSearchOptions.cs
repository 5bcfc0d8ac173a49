namespace SimGraph.Simulation.States;

/// <summary>The order and the limits of a <see cref="StateSearch{TState, TStep}"/>.</summary>
internal sealed record StateSearchOptions
{
    public int StatesMax { get; init; } = int.MaxValue;

    public int DepthMax { get; init; } = int.MaxValue;

    public bool IsDepthFirst { get; init; }

    /// <summary>Whether a state is visited with each order of its sets, and not only with some.</summary>
    public bool TriesAllOrders { get; init; }

    /// <summary>Gets the number of states and the depth, from time to time and at the end.</summary>
    public Action<int, int>? Progress { get; init; }
}
