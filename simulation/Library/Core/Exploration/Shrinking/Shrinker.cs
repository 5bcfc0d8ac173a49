namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Shrinks one failure. An instance runs only once.</summary>
public sealed class Shrinker
{
    private readonly IPlannedScenario _scenario;
    private readonly ShrinkLoop _loop;

    /// <param name="scenario">The scenario that the case belongs to.</param>
    /// <param name="failing">The run that fails.</param>
    /// <param name="options">The search limits, which are validated here.</param>
    public Shrinker(IPlannedScenario scenario, FailingCase failing, ShrinkOptions options)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(failing);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _scenario = scenario;
        _loop = new ShrinkLoop(scenario, failing, options) { Progress = (outcome, tried, kept) => Progress?.Invoke(outcome, tried, kept) };
    }

    /// <summary>Called on the calling thread for every smaller case, with its outcome and the numbers of tried and kept cases.</summary>
    public Action<ScenarioOutcome, long, long>? Progress { get; init; }

    /// <summary>
    /// Shrinks, on the calling thread and others, until no candidates remain or the time is up. Cancellation returns the smallest case so
    /// far.
    /// </summary>
    /// <returns>Null when the case does not fail.</returns>
    public ShrinkReport? Run(CancellationToken cancellation) =>
        _scenario is IShrinkingScenario own ? own.Shrink(_loop, cancellation) : _loop.Run(new PlanPasses(), cancellation);
}
