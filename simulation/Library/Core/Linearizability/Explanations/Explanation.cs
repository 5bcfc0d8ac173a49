namespace SimGraph.Simulation.Linearizability.Explanations;

/// <summary>Why a partition is not linearizable.</summary>
/// <param name="Partition">The complete partition.</param>
/// <param name="Break">The operation whose response is impossible.</param>
/// <param name="AnsweredBefore">The number of operations that completed before the break.</param>
/// <param name="Order">A linearization of those operations; empty if none was found within the limit.</param>
/// <param name="Core">Operations that contradict each other, including the break, in call order.</param>
/// <param name="IsSmallest">True if no core operation can be removed; false if the limit was reached before that was known.</param>
/// <param name="Anytime">Operations that do not resolve the contradiction, whenever they take effect or if they never do.</param>
/// <param name="CoreOrder">A linearization of the core without the break; empty if none was found within the limit.</param>
internal sealed record Explanation<TState, TAction>(
    Partition<TState, TAction> Partition,
    Operation<TAction> Break,
    int AnsweredBefore,
    IReadOnlyList<Placed<TState, TAction>> Order,
    IReadOnlyList<Operation<TAction>> Core,
    bool IsSmallest,
    IReadOnlyList<Operation<TAction>> Anytime,
    IReadOnlyList<Placed<TState, TAction>> CoreOrder);
