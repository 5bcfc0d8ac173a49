using System.Collections.Immutable;

namespace SimGraph.Soak.Demo;

/// <summary>
/// What happens in one run of the demo. Shrinking removes the entries that a failure does not need. Times are counted in coarse rounds,
/// because finer ones shrink to a race within a millisecond, which is hard to read.
/// </summary>
/// <param name="Increments">The operations of the clients.</param>
/// <param name="Pauses">The faults.</param>
public sealed record LockPlan(ImmutableArray<LockPlan.Increment> Increments, ImmutableArray<LockPlan.Pause> Pauses)
{
    /// <summary>A client tries to increment the counter, when this round begins or as soon as its previous attempt has ended.</summary>
    public sealed record Increment(int Client, int Round);

    /// <summary>The process of a client freezes during a round, as in a long garbage collection.</summary>
    public sealed record Pause(int Client, int Round, int Length);
}
