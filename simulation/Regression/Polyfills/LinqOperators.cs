namespace SimGraph.Regression.Polyfills;

/// <summary>The operators of .NET 9 that the shared sources use.</summary>
internal static class LinqOperators
{
    public static IEnumerable<(int Index, T Item)> Index<T>(this IEnumerable<T> items) => items.Select(static (item, i) => (i, item));

    public static IEnumerable<KeyValuePair<TKey, int>> CountBy<T, TKey>(this IEnumerable<T> items, Func<T, TKey> keyOf) =>
        items.GroupBy(keyOf, static (key, group) => KeyValuePair.Create(key, group.Count()));
}
