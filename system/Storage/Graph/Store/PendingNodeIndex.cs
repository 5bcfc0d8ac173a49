using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Graph;

/// <summary>Finds the nodes of one command by a property, so that thousands of upserts do not each scan them all.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class PendingNodeIndex(PendingChanges changes, NameTable names)
{
    private static readonly Comparer<PropertyValue> ByValue = Comparer<PropertyValue>.Create(PropertyOrder.CompareValues);
    private readonly SortedDictionary<string, SortedDictionary<PropertyValue, HashSet<PendingNode>>> _keys = new(StringComparer.Ordinal);

    /// <summary>The nodes that have the value now, in no particular order.</summary>
    public IReadOnlyCollection<PendingNode> Find(string key, PropertyValue value)
    {
        if (_keys.TryAdd(key, new(ByValue)))
        {
            foreach (PendingNode node in changes.Nodes)
            {
                Add(key, node);
            }
        }

        HashSet<PendingNode> found = _keys[key].GetValueOrDefault(value) ?? [];
        found.RemoveWhere(node => ValueOf(node, key) is not { } current || ByValue.Compare(current, value) != 0);
        return found;
    }

    /// <summary>Adds the current values of a node. Its outdated entries are removed when they are found.</summary>
    public void Update(PendingNode node)
    {
        foreach (string key in _keys.Keys)
        {
            Add(key, node);
        }
    }

    private void Add(string key, PendingNode node)
    {
        if (ValueOf(node, key) is { } value)
        {
            _keys[key].TryAdd(value, []);
            _keys[key][value].Add(node);
        }
    }

    private PropertyValue? ValueOf(PendingNode node, string key) =>
        node.Exists && node.Current(names).Properties.TryGet(key, out PropertyValue value) ? value : null;
}
