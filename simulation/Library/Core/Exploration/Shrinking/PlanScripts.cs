using System.Reflection;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Finds and removes the lines of a plan's scripts: the items of its lists that begin at a time, such as faults.</summary>
internal static class PlanScripts
{
    /// <summary>Plans are records of any type, so the time is recognized by the usual names of its property.</summary>
    public static TimeSpan? StartOf(object? item) => (Read(item, "At") ?? Read(item, "From")) as TimeSpan?;

    public static object? Read(object? item, string property) =>
        item is not null && PlanRecords.IsRecord(item.GetType()) ? item.GetType().GetProperty(property)?.GetValue(item) : null;

    /// <summary>Returns the lines of all scripts, earliest first.</summary>
    public static IReadOnlyList<object> LinesOf(object plan)
    {
        List<object> lines = [];
        Without(plan, item =>
        {
            lines.AddRange(StartOf(item) is null ? [] : [item]);
            return false;
        });
        return [.. lines.OrderBy(StartOf)];
    }

    /// <summary>Returns the plan without some items of its lists. They are compared by reference, because lines can be equal.</summary>
    public static object Without(object plan, IEnumerable<object> items) =>
        Without(plan, items.ToHashSet(ReferenceEqualityComparer.Instance).Contains);

    private static object Without(object record, Func<object, bool> isRemoved)
    {
        if (!PlanRecords.IsRecord(record.GetType()))
        {
            return record;
        }

        object edited = record;
        foreach (PropertyInfo property in PlanRecords.EditableOf(record.GetType()))
        {
            object? value = property.GetValue(record);
            object? fewer = value is null ? null : Without(value, isRemoved);
            if (PlanRecords.IsList(property) && PlanLists.ItemsOf(value)?.Cast<object?>().ToArray() is { } items)
            {
                IEnumerable<object?> left = items.Where(item => item is null || !isRemoved(item));
                object?[] kept = [.. left.Select(item => item is null ? null : Without(item, isRemoved))];
                fewer = kept.SequenceEqual(items, ReferenceEqualityComparer.Instance) ? value : PlanRecords.ListOf(property, kept);
            }

            edited = ReferenceEquals(fewer, value) ? edited : PlanRecords.With(edited, property, fewer);
        }

        return edited;
    }
}
