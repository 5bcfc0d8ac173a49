using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries.Searches;

/// <summary>The order of values in results.</summary>
internal sealed class ModelOrder : IComparer<PropertyValue>
{
    public static ModelOrder Instance { get; } = new();

    public int Compare(PropertyValue x, PropertyValue y) =>
        ExactNumber.IsNumber(x) && ExactNumber.IsNumber(y) ? ExactNumber.Compare(x, y) : PropertyOrder.Compare(x, y);

    public static PropertyValue? ValueOf(PropertyMap properties, string key) =>
        properties.TryGet(key, out PropertyValue value) ? value : null;

    /// <summary>Does one stable sort per key, last key first. Items without a value come last.</summary>
    public static IEnumerable<T> Sort<T>(IEnumerable<T> items, IEnumerable<SortKey> keys, Func<T, string, PropertyValue?> valueOf)
    {
        foreach (SortKey key in keys.Reverse())
        {
            T[] all = [.. items];
            IEnumerable<T> present = all.Where(item => valueOf(item, key.Key) is not null);
            present = key.IsDescending
                ? present.OrderByDescending(item => valueOf(item, key.Key)!.Value, Instance)
                : present.OrderBy(item => valueOf(item, key.Key)!.Value, Instance);
            items = [.. present, .. all.Where(item => valueOf(item, key.Key) is null)];
        }

        return items;
    }
}
