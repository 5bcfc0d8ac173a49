// Small programs whose bugs appear only in some interleavings, used as benchmarks for scheduling strategies. Each is named after the bug
// pattern that it represents (from Lu et al., "Learning from Mistakes", ASPLOS 2008, and SCTBench: Thomson, Donaldson, Betts, PPoPP 2014)
// and has a repaired twin that passes in every interleaving.

namespace SimGraph.Properties.Interleavings;

/// <summary>A program with an ordering bug, and its repaired twin.</summary>
/// <param name="name">The name, in lower case with dashes.</param>
/// <param name="depth">The number of ordering constraints that the bug needs, as PCT counts them.</param>
/// <param name="description">A one-line description.</param>
internal abstract class Interleaving(string name, int depth, string description)
{
    public string Name => name;

    public int Depth => depth;

    public string Description => description;

    /// <summary>Starts the tasks. The returned function checks the final invariant once all tasks have ended.</summary>
    public abstract Func<bool> Start(InterleavedTasks tasks, bool repaired);
}
