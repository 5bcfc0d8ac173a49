namespace SimGraph.Simulation.Linearizability;

/// <summary>
/// Operations on objects that no other operation touches. A history is linearizable if and only if each partition is (Herlihy and Wing,
/// 1990, theorem 1).
/// </summary>
/// <param name="Name">The display name.</param>
/// <param name="Initial">The state before the first operation.</param>
/// <param name="Operations">The operations, in call order.</param>
internal sealed record Partition<TState, TAction>(string Name, TState Initial, IReadOnlyList<Operation<TAction>> Operations);
