using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>Picks a ready continuation uniformly at random at every step.</summary>
internal sealed class RandomWalk(IChoiceSource below) : ScheduleStrategy(below, "random-walk")
{
    /// <inheritdoc/>
    protected override int PickAt(long step, ReadyList ready) => ready.Count == 1 ? 0 : (int)Draw((uint)ready.Count);
}
