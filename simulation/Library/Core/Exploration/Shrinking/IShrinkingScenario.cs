namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>A scenario whose failures need other passes than <see cref="PlanPasses"/>.</summary>
internal interface IShrinkingScenario : IPlannedScenario
{
    /// <summary>Calls <see cref="ShrinkLoop.Run"/> with the passes of this scenario.</summary>
    ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation);
}
