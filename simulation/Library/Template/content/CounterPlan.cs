using SimGraph.Simulation.Exploration.Shrinking;

namespace SimulatedTests1;

/// <summary>The plan of a run. <c>simgraph shrink</c> reduces it to the smallest plan that still fails.</summary>
public sealed record CounterPlan
{
    /// <summary>How many numbers the client requests.</summary>
    [ShrinksToLeast(1)]
    public int Requests { get; init; } = 1;

    /// <summary>When the server loses power.</summary>
    public TimeSpan PowerLoss { get; init; }
}
