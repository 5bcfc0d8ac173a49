namespace SimGraph.Simulation.Linearizability;

/// <summary>The operations that contradict each other, in words, and with the times of their history.</summary>
/// <param name="Operations">In the order of their calls.</param>
/// <param name="ImpossibleAt">The call time of the operation whose answer cannot be explained.</param>
/// <param name="Explanation">A few sentences, one on each line.</param>
internal sealed record ConflictCore(IReadOnlyList<Operation<string>> Operations, long ImpossibleAt, string Explanation);
