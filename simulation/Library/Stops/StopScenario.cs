using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Stops;

/// <summary>One planned stop as a scenario, so that a strategy can choose its schedule, and a report can repeat it.</summary>
internal sealed class StopScenario(StopSubject subject, StopPlan given) : PlannedScenario<StopPlan>
{
    public override string Name => NameOf(subject);

    public override string Description => given.ToString();

    public override IReadOnlyList<string> RequiredProbes => [];

    public static string NameOf(StopSubject stopped) => $"stop of {stopped.Name}";

    public override ScenarioOutcome Run(ScenarioRequest request, StopPlan plan) => new(StopRun.Run(subject, plan, request), []);

    protected override StopPlan Draw(PlanChoices choices, string profile) => given;
}
