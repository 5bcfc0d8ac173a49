using SimGraph.Simulation.Linearizability.Explanations;

namespace SimGraph.Simulation.Linearizability;

/// <summary>What is known of one partition.</summary>
/// <param name="Partition">The operations.</param>
/// <param name="Verdict">Whether there is an order that explains them.</param>
/// <param name="IsWitnessed">True if the order that the system claims is one.</param>
/// <param name="States">Configurations that the search visited.</param>
/// <param name="Blocked">If there is none: the last answer that the search came to and did not get past.</param>
internal sealed record PartitionVerdict<TState, TAction>(
    Partition<TState, TAction> Partition, Verdict Verdict, bool IsWitnessed, long States, Operation<TAction>? Blocked)
{
    /// <summary>Why there is none; null unless that was asked for.</summary>
    public Explanation<TState, TAction>? Explanation { get; init; }
}
