using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Tests.Shrinking;

public sealed record NightWatchPlan
{
    [ShrinksToLeast(1)]
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(10);
}
