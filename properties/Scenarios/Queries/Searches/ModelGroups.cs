using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries.Searches;

/// <summary>Groups elements and computes each group's count and sums.</summary>
internal static class ModelGroups
{
    public static string Describe(IEnumerable<PropertyValue?> by, long count, IEnumerable<PropertyValue> sums) =>
        string.Create(
            System.Globalization.CultureInfo.InvariantCulture,
            $"[{string.Join(", ", by.Select(static value => value?.ToString() ?? "none"))}] {count} [{string.Join(", ", sums)}]");

    public static IEnumerable<string> Answer(IEnumerable<PropertyMap> elements, SearchGrouping grouping, IEnumerable<SortKey> sort)
    {
        List<List<PropertyMap>> groups = grouping.By.IsEmpty ? [[]] : [];
        foreach (PropertyMap element in elements)
        {
            List<PropertyMap>? group = grouping.By.IsEmpty ? groups[0]
                : groups.Find(one => grouping.By.All(key => AreEqual(one[0], element, key)));
            if (group is null)
            {
                group = [];
                groups.Add(group);
            }

            group.Add(element);
        }

        // Sort by the grouping values, then by the search's keys. A key refers to a 'by' property if there is one, otherwise to a 'sum'
        // property, otherwise to the count.
        IEnumerable<List<PropertyMap>> sorted = ModelOrder.Sort(
            groups, grouping.By.Select(static key => new SortKey(key)), static (group, key) => ModelOrder.ValueOf(group[0], key));
        sorted = ModelOrder.Sort(
            sorted, sort,
            (group, key) => grouping.By.Contains(key) ? ModelOrder.ValueOf(group[0], key)
                : grouping.Sums.Contains(key) ? Sum(group, key)
                : PropertyValue.From((long)group.Count));
        return sorted.Select(group => Describe(
            grouping.By.Select(key => ModelOrder.ValueOf(group[0], key)), group.Count, grouping.Sums.Select(key => Sum(group, key))));
    }

    private static bool AreEqual(PropertyMap one, PropertyMap other, string key) =>
        (ModelOrder.ValueOf(one, key), ModelOrder.ValueOf(other, key)) switch
        {
            (null, null) => true,
            ({ } left, { } right) => ModelOrder.Instance.Compare(left, right) == 0,
            _ => false,
        };

    private static PropertyValue Sum(List<PropertyMap> group, string key)
    {
        PropertyValue[] values = [.. group.Select(element => ModelOrder.ValueOf(element, key).GetValueOrDefault())];
        long integers = values.Where(static value => value.Kind == PropertyKind.Int64).Sum(static value => value.AsInt64());
        double[] others = [.. values.Where(static value => value.Kind == PropertyKind.Float64).Select(static value => value.AsFloat64())];
        return others.Length == 0 ? PropertyValue.From(integers) : PropertyValue.From(integers + others.Sum());
    }
}
