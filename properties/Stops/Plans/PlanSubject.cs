using SimGraph.Simulation.Exploration;

namespace SimGraph.Tests.Stops.Plans;

/// <summary>A scenario that <see cref="PlanProperties"/> tests.</summary>
/// <param name="Scenario">The scenario to run.</param>
/// <param name="Plans">The number of plans to generate.</param>
/// <param name="Met">Faults and probes that at least one plan must reach; otherwise the property is vacuous.</param>
internal sealed record PlanSubject(IPlannedScenario Scenario, int Plans, params string[] Met)
{
    public override string ToString() => Scenario.Name;
}
