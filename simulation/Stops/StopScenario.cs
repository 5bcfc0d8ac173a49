using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Stops;

/// <summary>One planned stop as a scenario, so that a strategy can choose its schedule.</summary>
internal sealed class StopScenario(StopSubject subject, StopPlan plan) : IScenario
{
    public string Name => $"stop of {subject.Name}";

    public string Description => plan.ToString();

    public IReadOnlyList<string> RequiredProbes => [];

    public ScenarioOutcome Run(ScenarioRequest request) => new(StopRun.Run(subject, plan, request), []);
}
