// Uses reflection to find every way to make a plan smaller: a plan is a record of numbers, times, flags, records and lists of them. Large
// reductions come first, so that few runs are needed to reach a small plan or to find that there is none.

using System.Collections;
using System.Globalization;
using System.Reflection;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Lazily enumerates the smaller variants of a plan.</summary>
internal static class PlanEdits
{
    /// <summary>
    /// Large reductions: all times cut to a fraction, first with empty lists and default options, then with those of the plan. These runs
    /// are so short that many of them cost less than one run of the original plan.
    /// </summary>
    public static IEnumerable<PlanEdit> ToFraction(object plan)
    {
        object bare = Bare(plan);
        foreach (int divisor in (int[])[64, 16, 4])
        {
            foreach ((object source, string what) in ((object, string)[])[(bare, "defaults"), (plan, "the same options")])
            {
                if (Sooner(source, divisor, isInList: false) is var sooner && !ReferenceEquals(sooner, plan))
                {
                    yield return new PlanEdit($"all times divided by {divisor}, with {what}", sooner);
                }
            }
        }
    }

    /// <summary>Returns the plan with empty lists and default options.</summary>
    public static object Bare(object plan) => Emptied(Plain(plan) ?? plan);

    /// <summary>Edits that reduce the work: shorter lists, earlier events, and fewer machines, operations and seconds.</summary>
    public static IEnumerable<PlanEdit> ToLess(object plan) =>
        Within(plan, string.Empty, Shorter).Concat(Sooner(plan)).Concat(Within(plan, string.Empty, Less));

    /// <summary>Edits that reset options to their defaults.</summary>
    public static IEnumerable<PlanEdit> ToPlainer(object plan) =>
        Plain(plan) is { } plain ? [new PlanEdit("everything at its default", plain), .. Within(plan, string.Empty, Plainer)]
            : Within(plan, string.Empty, Plainer);

    /// <summary>Edits that make the remaining numbers small and round.</summary>
    public static IEnumerable<PlanEdit> ToReadable(object plan) =>
        Within(plan, string.Empty, Simpler).Concat(Within(plan, string.Empty, Rounder));

    /// <summary>Edits that each remove exactly one element: a list item, or an option that differs from its default.</summary>
    public static IEnumerable<PlanEdit> Single(object plan) =>
        Within(plan, string.Empty, static (record, property, name) => Shorter(record, property, name, lengthMax: 1))
            .Concat(Within(plan, string.Empty, Plainer));

    private static IEnumerable<PlanEdit> Within(object record, string path, Func<object, PropertyInfo, string, IEnumerable<PlanEdit>> pass)
    {
        object? plain = PlanRecords.DefaultOf(record.GetType());
        foreach (PropertyInfo property in PlanRecords.EditableOf(record.GetType()))
        {
            object? value = property.GetValue(record);
            string name = $"{path}{property.Name}";

            // A default value is omitted from the output, so it cannot be made simpler.
            bool isUsual = plain is not null && Equals(property.GetValue(plain), value);
            if (!isUsual || PlanRecords.IsList(property) || property.GetCustomAttribute<ShrinksToLeastAttribute>() is not null)
            {
                foreach (PlanEdit edit in pass(record, property, name))
                {
                    yield return edit;
                }
            }

            if (value is { } inner && PlanRecords.IsRecord(inner.GetType())
                && !(isUsual && PlanRecords.DefaultOf(inner.GetType()) is null))
            {
                foreach (PlanEdit edit in Within(inner, $"{name}.", pass))
                {
                    yield return edit with { Plan = PlanRecords.With(record, property, edit.Plan) };
                }
            }
        }
    }

    /// <summary>
    /// Removes list items: all, then halves, quarters, and so on down to single items. Then recurses into the lists within each item.
    /// </summary>
    private static IEnumerable<PlanEdit> Shorter(object record, PropertyInfo property, string name) =>
        Shorter(record, property, name, int.MaxValue);

    private static IEnumerable<PlanEdit> Shorter(object record, PropertyInfo property, string name, int lengthMax) =>
        WithoutItems(record, property, name, lengthMax)
            .Concat(InParts(record, property, name, (inner, part, path) => Shorter(inner, part, path, lengthMax)));

    private static IEnumerable<PlanEdit> WithoutItems(object record, PropertyInfo property, string name, int lengthMax)
    {
        if (PlanLists.ItemsOf(property.GetValue(record)) is not { Count: > 0 } items || !PlanRecords.IsList(property))
        {
            yield break;
        }

        for (int length = Math.Min(items.Count, lengthMax); length >= 1; length /= 2)
        {
            for (int from = 0; from < items.Count; from += length)
            {
                int end = Math.Min(from + length, items.Count);
                object?[] removed = [.. items.Cast<object?>().Skip(from).Take(end - from)];
                object?[] kept = [.. items.Cast<object?>().Take(from), .. items.Cast<object?>().Skip(end)];
                yield return new PlanEdit(
                    $"{name} without {string.Join(" and ", removed)}",
                    PlanRecords.With(record, property, PlanRecords.ListOf(property, kept)))
                {
                    Removed = removed is [var only] ? only : null,
                };
            }
        }
    }

    /// <summary>Divides all times in a script, and all times marked as shrinkable, by the same number.</summary>
    private static IEnumerable<PlanEdit> Sooner(object plan)
    {
        foreach (int divisor in (int[])[16, 4, 2])
        {
            if (Sooner(plan, divisor, isInList: false) is var sooner && !ReferenceEquals(sooner, plan))
            {
                yield return new PlanEdit($"all times divided by {divisor}", sooner);
            }
        }
    }

    private static object Sooner(object record, int divisor, bool isInList)
    {
        object sooner = record;
        foreach (PropertyInfo property in PlanRecords.EditableOf(record.GetType()))
        {
            object? value = property.GetValue(record);
            object? divided = value switch
            {
                TimeSpan time when isInList => Divided(time, divisor, least: 0),
                TimeSpan time when property.GetCustomAttribute<ShrinksToLeastAttribute>() is { } marked =>
                    Divided(time, divisor, marked.Least),
                IList list when PlanRecords.IsList(property) => SoonerItems(property, list, divisor),
                { } inner when PlanRecords.IsRecord(inner.GetType()) => Sooner(inner, divisor, isInList),
                _ => value,
            };
            sooner = Equals(divided, value) ? sooner : PlanRecords.With(sooner, property, divided);
        }

        return sooner;
    }

    private static object SoonerItems(PropertyInfo property, IList list, int divisor)
    {
        IList items = PlanLists.ItemsOf(list)!;
        object?[] sooner =
            [.. items.Cast<object?>()
                .Select(
                    item => item is not null && PlanRecords.IsRecord(item.GetType())
                        ? Sooner(item, divisor, isInList: !PlanRecords.HasParts(item.GetType())) : item)];
        return sooner.SequenceEqual(items.Cast<object?>()) ? list : PlanRecords.ListOf(property, sooner);
    }

    private static TimeSpan Divided(TimeSpan time, int divisor, long least) =>
        TimeSpan.FromMilliseconds(Math.Max(Math.Min(least, (long)time.TotalMilliseconds), (long)time.TotalMilliseconds / divisor));

    /// <summary>Reduces numbers that are marked as shrinkable or have no default.</summary>
    private static IEnumerable<PlanEdit> Less(object record, PropertyInfo property, string name) =>
        property.GetCustomAttribute<ShrinksToLeastAttribute>() is { } marked ? Reduced(record, property, name, marked.Least)
        : PlanRecords.DefaultOf(record.GetType()) is null ? Reduced(record, property, name, least: 0)
        : [];

    /// <summary>Resets a property to its default.</summary>
    private static IEnumerable<PlanEdit> Plainer(object record, PropertyInfo property, string name)
    {
        if (PlanRecords.DefaultOf(record.GetType()) is { } plain && !PlanRecords.IsList(property)
            && property.GetCustomAttribute<ShrinksToLeastAttribute>() is null)
        {
            object? usual = WithLeastOf(property.GetValue(record), property.GetValue(plain));
            if (!Equals(usual, property.GetValue(record)))
            {
                yield return new PlanEdit($"{name} at its default", PlanRecords.With(record, property, usual))
                {
                    Removed = property.GetValue(record),
                    Reset = property,
                };
            }
        }

        foreach (PlanEdit edit in InParts(record, property, name, Plainer))
        {
            yield return edit;
        }
    }

    /// <summary>
    /// A record at its default keeps the values that shrink towards a minimum. Otherwise it could grow, and the passes would undo each
    /// other.
    /// </summary>
    private static object? WithLeastOf(object? value, object? usual) =>
        value is null || usual?.GetType() != value.GetType() || !PlanRecords.IsRecord(value.GetType()) ? usual
            : PlanRecords.EditableOf(value.GetType()).Where(static one => one.GetCustomAttribute<ShrinksToLeastAttribute>() is not null)
                .Aggregate(usual, (record, marked) => PlanRecords.With(record, marked, marked.GetValue(value)));

    /// <summary>Reduces the numbers in list items and in records that have no default.</summary>
    private static IEnumerable<PlanEdit> Simpler(object record, PropertyInfo property, string name)
    {
        if (PlanRecords.DefaultOf(record.GetType()) is null)
        {
            foreach (PlanEdit edit in Reduced(record, property, name, least: 0))
            {
                yield return edit;
            }
        }

        foreach (PlanEdit edit in InItems(record, property, name, Simpler))
        {
            yield return edit;
        }
    }

    /// <summary>Rounds times for readability.</summary>
    private static IEnumerable<PlanEdit> Rounder(object record, PropertyInfo property, string name)
    {
        if (property.GetValue(record) is TimeSpan time)
        {
            foreach (long unit in (long[])[TimeSpan.TicksPerSecond, TimeSpan.TicksPerSecond / 10, TimeSpan.TicksPerSecond / 100,
                TimeSpan.TicksPerMillisecond])
            {
                var rounded = new TimeSpan((time.Ticks + (unit / 2)) / unit * unit);
                if (time.Ticks % unit != 0 && rounded > TimeSpan.Zero)
                {
                    yield return new PlanEdit($"{name} = {rounded}", PlanRecords.With(record, property, rounded));
                }
            }
        }

        foreach (PlanEdit edit in InItems(record, property, name, Rounder))
        {
            yield return edit;
        }
    }

    /// <summary>
    /// Like <see cref="InItems"/>, but only for items that contain lists or records themselves, unlike the lines of a script.
    /// </summary>
    private static IEnumerable<PlanEdit> InParts(
        object record, PropertyInfo property, string name, Func<object, PropertyInfo, string, IEnumerable<PlanEdit>> pass) =>
        PlanLists.ItemsOf(property.GetValue(record)) is { } items
            && items.Cast<object?>().Any(static item => item is not null && PlanRecords.HasParts(item.GetType()))
            ? InItems(record, property, name, pass)
            : [];

    private static IEnumerable<PlanEdit> InItems(
        object record, PropertyInfo property, string name, Func<object, PropertyInfo, string, IEnumerable<PlanEdit>> pass)
    {
        if (!PlanRecords.IsList(property) || PlanLists.ItemsOf(property.GetValue(record)) is not { } items)
        {
            yield break;
        }

        for (int i = 0; i < items.Count; i++)
        {
            if (items[i] is { } item && PlanRecords.IsRecord(item.GetType()))
            {
                foreach (PlanEdit edit in Within(item, string.Create(CultureInfo.InvariantCulture, $"{name}[{i}]."), pass))
                {
                    object?[] edited = [.. items.Cast<object?>()];
                    edited[i] = edit.Plan;
                    yield return edit with { Plan = PlanRecords.With(record, property, PlanRecords.ListOf(property, edited)) };
                }
            }
        }
    }

    private static IEnumerable<PlanEdit> Reduced(object record, PropertyInfo property, string name, long least)
    {
        switch (property.GetValue(record))
        {
            case bool and true:
                yield return new PlanEdit($"{name} off", PlanRecords.With(record, property, false));
                break;
            case int number:
                foreach (long smaller in Below(number, least))
                {
                    yield return new PlanEdit($"{name} = {smaller}", PlanRecords.With(record, property, (int)smaller));
                }

                break;
            case long number:
                foreach (long smaller in Below(number, least))
                {
                    yield return new PlanEdit($"{name} = {smaller}", PlanRecords.With(record, property, smaller));
                }

                break;
            case TimeSpan time:
                foreach (long smaller in Below(time.Ticks / TimeSpan.TicksPerMillisecond, least))
                {
                    yield return new PlanEdit(
                        $"{name} = {smaller} ms", PlanRecords.With(record, property, TimeSpan.FromMilliseconds(smaller)));
                }

                break;
            default:
                break;
        }
    }

    /// <summary>Yields numbers closer to the minimum: the minimum first, then halving the distance down to the adjacent number.</summary>
    private static IEnumerable<long> Below(long number, long least)
    {
        for (long away = number - least; away > 0; away /= 2)
        {
            yield return number - away;
        }

        // A negative number approaches the minimum from below.
        for (long away = least - number; away > 0; away /= 2)
        {
            yield return number + away;
        }
    }

    /// <summary>Returns the plan with all its lists empty.</summary>
    private static object Emptied(object plan)
    {
        object emptied = plan;
        foreach (PropertyInfo property in PlanRecords.EditableOf(plan.GetType()).Where(PlanRecords.IsList))
        {
            emptied = PlanRecords.With(emptied, property, PlanRecords.ListOf(property, []));
        }

        return emptied;
    }

    private static object? Plain(object plan)
    {
        if (PlanRecords.DefaultOf(plan.GetType()) is null)
        {
            return null;
        }

        object plain = plan;
        foreach (PropertyInfo property in PlanRecords.EditableOf(plan.GetType()))
        {
            plain = Plainer(plain, property, property.Name).FirstOrDefault()?.Plan ?? plain;
        }

        return ReferenceEquals(plain, plan) ? null : plain;
    }
}
