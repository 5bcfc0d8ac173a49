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
            .Concat(PlanEdits.ToPlainer(run.Plan).Where(ResetsFeature))
            .Where(edit => IsInRange(edit.Plan, [run.Plan, .. sample]))
            .Select(edit => run with { Plan = edit.Plan });

        return Arb.From(Gen.Choose(1, SeedMax).Select(seed => FailingCase.Of((ulong)seed, PlanOf(seed))), Shrink);
    }

    // A single number may depend on another one, as a timeout does on an interval. A switch or a whole group of options does not.
    private static bool ResetsFeature(PlanEdit edit) =>
        edit.Reset?.PropertyType is { } type && (type == typeof(bool) || IsGroupOfOptions(type));

    // The default of a number that shrinks to a minimum is larger, so shrinking would go in circles.
    private static bool IsGroupOfOptions(Type type) => PlanRecords.IsRecord(type)
        && !PlanRecords.EditableOf(type).Any(static property => property.IsDefined(typeof(ShrinksToLeastAttribute)));

    // A number that declares neither a default nor a minimum is only known to be valid down to the least value that the planner gives it.
    private static bool IsInRange(object record, object[] validRecords)
    {
        bool hasDefaults = PlanRecords.DefaultOf(record.GetType()) is not null;
        return PlanRecords.EditableOf(record.GetType()).All(IsValid);

        bool IsValid(PropertyInfo property)
        {
            object? value = property.GetValue(record);
            IEnumerable<object> validValues = validRecords.Select(property.GetValue).OfType<object>();
            if (value is not null && PlanRecords.IsRecord(value.GetType()))
            {
                return IsInRange(value, [.. validValues]);
            }

            if (hasDefaults || property.IsDefined(typeof(ShrinksToLeastAttribute)) || value is not (int or long or TimeSpan))
            {
                return true;
            }

            return Comparer<object>.Default.Compare(value, validValues.Min()) >= 0;
        }
    }
}
