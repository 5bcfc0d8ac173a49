namespace SimGraph.Simulation.Linearizability;

/// <summary>The lines of a history that are not events.</summary>
/// <param name="Count">How many there are.</param>
/// <param name="First">The number of the first one; 0 if there is none.</param>
internal readonly record struct SkippedLines(int Count, int First)
{
    public SkippedLines And(int line) => new(Count + 1, Count == 0 ? line : First);
}
