using System.Reflection;
using FsCheck;
using FsCheck.Fluent;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Tests.Stops.Plans;

/// <summary>Generates runs for FsCheck with the scenario's own planner, and shrinks them with the plan edits that `shrink` uses.</summary>
internal static class PlannedRuns
{
    private const int SeedMax = int.MaxValue - 1;
    private const int SampleSize = 100;

    public static Arbitrary<FailingCase> Of(IPlannedScenario scenario, string profile)
    {
        object PlanOf(int seed) => scenario.Plan(new ScenarioRequest { Seed = (ulong)seed, Profile = profile });

        object[] sample = [.. Enumerable.Range(1, SampleSize).Select(PlanOf)];
        IEnumerable<FailingCase> Shrink(FailingCase run) => PlanEdits.ToLess(run.Plan)
            .Concat(PlanEdits.ToPlainer(run.Plan))
            .Where(edit => IsInRange(edit.Plan, [run.Plan, .. sample]))
            .Select(edit => run with { Plan = edit.Plan });

        return Arb.From(Gen.Choose(1, SeedMax).Select(seed => FailingCase.Of((ulong)seed, PlanOf(seed))), Shrink);
    }

    // A number that declares neither a default nor a minimum is only known to be valid down to the least value that the planner gives it.
    private static bool IsInRange(object plan, object[] validPlans)
    {
        foreach (PropertyInfo property in plan.GetType().GetProperties())
        {
            if (PlanRecords.DefaultOf(plan.GetType()) is not null || property.IsDefined(typeof(ShrinksToLeastAttribute)))
            {
                continue;
            }

            object? value = property.GetValue(plan);
            if (value is int or long or TimeSpan && Comparer<object>.Default.Compare(value, validPlans.Min(property.GetValue)) < 0)
            {
                return false;
            }
        }

        return true;
    }
}
