using System.Collections;
using System.Collections.Immutable;
using System.Reflection;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>The lists that plans have: arrays and generic collections that have an order and are written as <c>[a, b]</c>.</summary>
internal static class PlanLists
{
    private static readonly MethodInfo MakeOfItem =
        typeof(PlanLists).GetMethod(nameof(Make), BindingFlags.NonPublic | BindingFlags.Static)!;

    private static readonly Type[] Generic =
    [
        typeof(IReadOnlyList<>), typeof(IReadOnlyCollection<>), typeof(IEnumerable<>),
        typeof(IList<>), typeof(ICollection<>), typeof(List<>), typeof(ImmutableArray<>), typeof(ImmutableList<>),
        typeof(IImmutableList<>),
    ];

    /// <summary>Whether a property of this type is a list whose items may be left out.</summary>
    public static bool IsList(Type type) => type.IsSZArray || (type.IsGenericType && Generic.Contains(type.GetGenericTypeDefinition()));

    /// <summary>The items of a value; null when it is no list. An immutable array that nobody has set has none.</summary>
    public static IList? ItemsOf(object? value) => value is IList list ? IsUnset(list) ? Array.Empty<object>() : list : null;

    /// <summary>What the items of such a list are.</summary>
    public static Type ItemOf(Type type) => type.GetElementType() ?? type.GetGenericArguments()[0];

    /// <summary>A list of this type.</summary>
    public static object Of(Type type, IReadOnlyList<object?> items)
    {
        Type item = ItemOf(type);
        var array = Array.CreateInstance(item, items.Count);
        for (int i = 0; i < items.Count; i++)
        {
            array.SetValue(items[i], i);
        }

        return MakeOfItem.MakeGenericMethod(item).Invoke(null, [type, array])!;
    }

    private static object Make<T>(Type type, T[] items) =>
        type == typeof(ImmutableArray<T>) ? ImmutableArray.Create(items)
        : type == typeof(ImmutableList<T>) || type == typeof(IImmutableList<T>) ? ImmutableList.Create(items)
        : type == typeof(List<T>) || type == typeof(IList<T>) || type == typeof(ICollection<T>) ? new List<T>(items)
        : items;

    // Its members throw, but for this one.
    private static bool IsUnset(IList list) =>
        list.GetType() is { IsGenericType: true } type && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>)
        && (bool)type.GetProperty(nameof(ImmutableArray<>.IsDefault))!.GetValue(list)!;
}
