using SimGraph.Simulation.Linearizability.Explanations;

namespace SimGraph.Simulation.Linearizability;

/// <summary>The verdict on one partition.</summary>
/// <param name="Partition">The operations.</param>
/// <param name="Verdict">Whether the operations are linearizable.</param>
/// <param name="IsWitnessed">True if the system's commit order is a valid linearization.</param>
/// <param name="States">Configurations that the search visited.</param>
/// <param name="Blocked">For a non-linearizable partition, the furthest response at which the search got stuck.</param>
internal sealed record PartitionVerdict<TState, TAction>(
    Partition<TState, TAction> Partition, Verdict Verdict, bool IsWitnessed, long States, Operation<TAction>? Blocked)
{
    /// <summary>Why the partition is not linearizable; null unless an explanation was requested.</summary>
    public Explanation<TState, TAction>? Explanation { get; init; }
}
