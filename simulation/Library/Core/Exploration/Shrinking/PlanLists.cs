using System.Collections;
using System.Collections.Immutable;
using System.Reflection;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Handles the lists in plans: arrays and ordered generic collections that can be written as <c>[a, b]</c>.</summary>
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

    /// <summary>Whether a property of this type is a list from which items may be removed.</summary>
    public static bool IsList(Type type) => type.IsSZArray || (type.IsGenericType && Generic.Contains(type.GetGenericTypeDefinition()));

    /// <summary>Returns the items of a value, or null if it is not a list. A default immutable array counts as empty.</summary>
    public static IList? ItemsOf(object? value) => value is IList list ? IsUnset(list) ? Array.Empty<object>() : list : null;

    public static Type ItemOf(Type type) => type.GetElementType() ?? type.GetGenericArguments()[0];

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

    // IsDefault is safe on a default ImmutableArray, whose other members throw.
    private static bool IsUnset(IList list) =>
        list.GetType() is { IsGenericType: true } type && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>)
        && (bool)type.GetProperty(nameof(ImmutableArray<>.IsDefault))!.GetValue(list)!;
}
