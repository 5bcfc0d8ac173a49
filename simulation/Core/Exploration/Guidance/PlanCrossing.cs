// Creates a plan from two existing ones. Only parts that the planner draws as a unit are exchanged: the lines of a script, and nested
// records. Related numbers (a heartbeat interval and its timeout) stay together, so every part of the result is one that the planner could
// have drawn, and a failure under it is a real failure.

using System.Collections;
using System.Reflection;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>Crossover of two plans.</summary>
internal static class PlanCrossing
{
    private const int EditsMax = 3;
    private const int ItemsMax = 256;

    /// <summary>Returns the first plan with one to three of its lists or records mixed with those of the second.</summary>
    public static object Cross(object plan, object other, PlanChoices draws)
    {
        PropertyInfo[] parts =
            [.. PlanRecords.PropertiesOf(plan.GetType())
                .Where(property => IsScript(property) || PlanRecords.IsRecord(property.PropertyType))];
        if (parts.Length == 0)
        {
            return plan;
        }

        object crossed = plan;
        for (int edits = 1 + draws.Draw("edits", EditsMax); edits > 0; edits--)
        {
            PropertyInfo part = parts[draws.Draw("part", parts.Length)];
            object? value = PlanRecords.IsList(part) ? CrossLists(part, ItemsOf(crossed, part), ItemsOf(other, part), draws)
                : part.GetValue(other);
            crossed = PlanRecords.With(crossed, part, value);
        }

        return crossed;
    }

    // A list of lists describes a structure: it may have one row for each node, for instance.
    private static bool IsScript(PropertyInfo property) =>
        PlanRecords.IsList(property) && !PlanLists.IsList(PlanLists.ItemOf(property.PropertyType));

    private static IList ItemsOf(object plan, PropertyInfo list) => PlanLists.ItemsOf(list.GetValue(plan)) ?? Array.Empty<object>();

    private static object CrossLists(PropertyInfo property, IList mine, IList others, PlanChoices draws)
    {
        IEnumerable<object?> own = mine.Cast<object?>();
        IEnumerable<object?> foreign = others.Cast<object?>();
        IEnumerable<object?> crossed = draws.Draw("lists", 4) switch
        {
            0 => own.Take(draws.Draw("head", mine.Count + 1)).Concat(foreign.Skip(draws.Draw("tail", others.Count + 1))),
            1 => own.Concat(foreign.Where(_ => draws.Draw("also", 4) == 0)),
            2 => own.Where(_ => draws.Draw("not", 4) != 0),
            _ => foreign,
        };

        // A script is played in order, so sort its lines by time.
        PropertyInfo? time = PlanRecords.PropertiesOf(PlanLists.ItemOf(property.PropertyType))
            .FirstOrDefault(static item => item.PropertyType == typeof(TimeSpan));
        IEnumerable<object?> ordered = time is null ? crossed : crossed.OrderBy(item => (TimeSpan)time.GetValue(item)!);
        return PlanRecords.ListOf(property, [.. ordered.Take(ItemsMax)]);
    }
}
