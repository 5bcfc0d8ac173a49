namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>A scenario whose failures need another search than that of <see cref="Shrinker"/>.</summary>
internal interface IShrinkingScenario : IPlannedScenario
{
    /// <summary>Like <see cref="Shrinker.Run"/>.</summary>
    ShrinkReport? Shrink(
        FailingCase failing, ShrinkOptions options, Action<ScenarioOutcome, long, long>? progress, CancellationToken cancellation);
}
