// Everything that could differ between two runs is a choice, and one object answers every choice. Its implementation determines the mode of
// the run: seeded exploration, a strategy, or exact replay of a recording.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Choices;

/// <summary>Answers every choice of a run. Used by one run at a time, on its thread.</summary>
public interface IChoiceSource
{
    /// <summary>Returns a number in [0, <paramref name="bound"/>).</summary>
    /// <param name="site">What is being chosen.</param>
    /// <param name="machine">Index of the machine it is chosen for; 0 is the world.</param>
    /// <param name="ordinal">The number of earlier choices at this site for this machine.</param>
    /// <param name="bound">The exclusive upper bound; at least 1.</param>
    uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound);

    /// <summary>
    /// True if the source picks which ready continuation runs next, at every step, by <see cref="Pick"/>. False, the default, if each
    /// continuation gets a priority by <see cref="Next"/> when it becomes ready. Constant during a run.
    /// </summary>
    bool Picks => false;

    /// <summary>
    /// Returns the position of the continuation that runs next. Called at every step, even when only one is ready, so that a strategy can
    /// count steps.
    /// </summary>
    /// <param name="site">The site of these choices.</param>
    /// <param name="ordinal">The number of earlier picks.</param>
    /// <param name="ready">The ready continuations, oldest first; never empty.</param>
    internal uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready) => Next(site, machine: 0, ordinal, (uint)ready.Count);
}
