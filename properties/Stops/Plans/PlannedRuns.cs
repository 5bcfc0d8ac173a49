using FsCheck;
using FsCheck.Fluent;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Tests.Stops.Plans;

/// <summary>Generates runs for FsCheck with the scenario's own planner, and shrinks them with the plan edits that `shrink` uses.</summary>
internal static class PlannedRuns
{
    private const int SeedMax = int.MaxValue - 1;

    public static Arbitrary<FailingCase> Of(IPlannedScenario scenario, string profile) => Arb.From(
        Gen.Choose(1, SeedMax)
            .Select(seed => FailingCase.Of((ulong)seed, scenario.Plan(new ScenarioRequest { Seed = (ulong)seed, Profile = profile }))),
        Shrink);

    private static IEnumerable<FailingCase> Shrink(FailingCase run) =>
        PlanEdits.ToLess(run.Plan).Concat(PlanEdits.ToPlainer(run.Plan)).Select(edit => run with { Plan = edit.Plan });
}
