using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Graph;

/// <summary>
/// For each key value that an upsert of one command looks for, the nodes that may have it. Without this table, thousands of upserts would
/// each scan all nodes of their command. A node stays listed when its value changes, so the reader checks each candidate.
/// What that check needs is kept until the node changes, because the node itself may be too large to stay loaded.
/// </summary>
[LongLived(RetentionReason.Data)]
internal sealed class UpsertCandidates
{
    private static readonly Comparer<PropertyValue> ByValue = Comparer<PropertyValue>.Create(PropertyOrder.CompareValues);
    private readonly SortedDictionary<string, SortedDictionary<PropertyValue, Entry>> _keys = new(StringComparer.Ordinal);
    private readonly HashSet<string> _labels = new(StringComparer.Ordinal);
    private readonly Dictionary<ElementId, Traits> _traits = [];

    /// <summary>Returns an empty table for the upserts among the operations; null if there are none.</summary>
    public static UpsertCandidates? For(ReadOnlySpan<GraphOperation> operations)
    {
        UpsertCandidates? table = null;
        foreach (GraphOperation operation in operations)
        {
            if (operation is UpsertNode upsert)
            {
                table ??= new UpsertCandidates();
                table._keys.TryAdd(upsert.Key, new(ByValue));
                table._keys[upsert.Key].TryAdd(upsert.Value, new Entry());
                if (upsert.Label is { } label)
                {
                    table._labels.Add(label);
                }
            }
        }

        return table;
    }

    public Entry Of(UpsertNode upsert) => _keys[upsert.Key][upsert.Value];

    /// <summary>Lists a node that is new or may have changed under each of its values that an upsert looks for.</summary>
    public void Add(ElementId node, PropertyMap properties)
    {
        _traits.Remove(node);
        foreach (Entry entry in EntriesOf(properties))
        {
            entry.Nodes.Add(node);
        }
    }

    /// <summary>Returns null if the node has not been examined since its last change.</summary>
    public Traits? FindTraits(ElementId node) => _traits.GetValueOrDefault(node);

    public Traits Examine(GraphNode node)
    {
        List<string> labels = [];
        foreach (string label in node.Labels)
        {
            // The command's string is in memory anyway.
            if (_labels.TryGetValue(label, out string? wanted))
            {
                labels.Add(wanted);
            }
        }

        return _traits[node.Id] = new Traits([.. EntriesOf(node.Properties)], [.. labels]);
    }

    private IEnumerable<Entry> EntriesOf(PropertyMap properties)
    {
        foreach ((string key, SortedDictionary<PropertyValue, Entry> values) in _keys)
        {
            if (properties.TryGet(key, out PropertyValue value) && values.TryGetValue(value, out Entry? entry))
            {
                yield return entry;
            }
        }
    }

    /// <summary>Those key values and labels of a node that an upsert looks for.</summary>
    internal sealed record Traits(Entry[] KeyValues, string[] Labels);

    /// <summary>The candidates for one key value.</summary>
    internal sealed class Entry
    {
        public SortedSet<ElementId> Nodes { get; } = [];

        /// <summary>True once the nodes of the stored index have been added.</summary>
        public bool HasStoredNodes { get; set; }
    }
}
