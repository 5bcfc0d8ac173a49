namespace SimGraph.Simulation.Kernel;

/// <summary>The operations of a history that contradict each other, so that the history is not linearizable.</summary>
/// <param name="Operations">The smallest such set that was found, in the order of their calls. Exactly one is impossible.</param>
/// <param name="Explanation">A few sentences, one on each line, that say why no order explains these operations.</param>
internal sealed record HistoryConflict(IReadOnlyList<ConflictingOperation> Operations, string Explanation)
{
    /// <summary>The number of the event of the impossible answer. Later events have not caused the violation.</summary>
    public long Event => Operations.Max(static operation => operation.IsImpossible ? operation.EndEvent : 0);
}
