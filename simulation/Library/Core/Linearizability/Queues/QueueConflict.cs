namespace SimGraph.Simulation.Linearizability.Queues;

/// <summary>Why the history of a queue is not linearizable.</summary>
/// <param name="Problem">One sentence.</param>
/// <param name="Operations">The operations that contradict each other.</param>
internal sealed record QueueConflict(string Problem, IReadOnlyList<Operation<QueueAction>> Operations);
