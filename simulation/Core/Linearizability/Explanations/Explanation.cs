namespace SimGraph.Simulation.Linearizability.Explanations;

/// <summary>Why a partition is not linearizable.</summary>
/// <param name="Partition">The whole partition.</param>
/// <param name="Break">The operation whose answer cannot be.</param>
/// <param name="AnsweredBefore">How many operations had been answered before it.</param>
/// <param name="Order">An order that explains them; empty if none was found within the limit.</param>
/// <param name="Core">Operations that contradict each other, the break among them, in the order of their calls.</param>
/// <param name="IsSmallest">True if none of them can be left out; false if the limit was reached before that was known.</param>
/// <param name="Anytime">Operations that do not resolve the contradiction, whenever they take effect or if they never do.</param>
/// <param name="CoreOrder">An order that explains the core without the break; empty if none was found within the limit.</param>
internal sealed record Explanation<TState, TAction>(
    Partition<TState, TAction> Partition,
    Operation<TAction> Break,
    int AnsweredBefore,
    IReadOnlyList<Placed<TState, TAction>> Order,
    IReadOnlyList<Operation<TAction>> Core,
    bool IsSmallest,
    IReadOnlyList<Operation<TAction>> Anytime,
    IReadOnlyList<Placed<TState, TAction>> CoreOrder);
