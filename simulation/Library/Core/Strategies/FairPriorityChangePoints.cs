// Fixed priorities starve a task as long as a higher-priority task is ready, so a run that polls for the starved task never ends. After a
// prefix of the run's expected length this strategy switches to a random walk, which is fair with probability one.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>PCT for a prefix of the run, then a random walk.</summary>
internal sealed class FairPriorityChangePoints(IChoiceSource below, int depth, long stepsExpected) : ScheduleStrategy(below, "fair-pct")
{
    /// <summary>The prefix length before any run has been measured.</summary>
    private const long FirstPrefix = 1_000;

    private readonly PriorityChangePoints _prefix = new(below, depth, stepsExpected);
    private readonly long _prefixSteps = stepsExpected > 0 ? stepsExpected : FirstPrefix;
    private readonly RandomWalk _rest = new(below);

    /// <inheritdoc/>
    protected override int PickAt(long step, ReadyList ready) => step < _prefixSteps ? _prefix.PickNext(ready) : _rest.PickNext(ready);
}
