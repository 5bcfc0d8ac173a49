using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Counts elements and sums their numeric properties, by group.</summary>
internal sealed class GroupedElements
{
    private readonly SearchGrouping _grouping;
    private readonly SearchBudget _budget;
    private readonly SortedDictionary<PropertyValue[], Group> _groups = new(new RowOrder([]));

    public GroupedElements(SearchGrouping grouping, SearchBudget budget)
    {
        _grouping = grouping;
        _budget = budget;
        if (grouping.By.IsEmpty)
        {
            // Without grouping keys there is always exactly one group, even if it is empty.
            _groups.Add([], new Group(grouping.Sums.Length));
        }
    }

    /// <summary>The groups, ordered by their key values.</summary>
    public IEnumerable<SearchGroup> Groups => _groups.Select(group => new SearchGroup(
        [.. group.Key.Select(static value => value.Kind == PropertyKind.None ? default(PropertyValue?) : value)],
        group.Value.Count,
        [.. group.Value.Sums.Select((sum, at) => sum.Total(_grouping.Sums[at]))]));

    /// <summary>Adds elements by count alone, for a search that needs none of their properties.</summary>
    public void AddCount(long count) => _groups[[]].Count += count;

    /// <exception cref="InvalidSumException">A value to add up is not a number.</exception>
    public void Add(GraphElement element)
    {
        PropertyMap properties = element.Properties;
        PropertyValue[] by = new PropertyValue[_grouping.By.Length];
        for (int i = 0; i < by.Length; i++)
        {
            properties.TryGet(_grouping.By[i], out by[i]);
        }

        if (!_groups.TryGetValue(by, out Group? group))
        {
            _budget.Remember(SearchBudget.BytesOf(by) + ((1 + _grouping.Sums.Length) * SearchBudget.EntryBytes));
            group = new Group(_grouping.Sums.Length);
            _groups.Add(by, group);
        }

        group.Count++;
        for (int i = 0; i < group.Sums.Length; i++)
        {
            if (properties.TryGet(_grouping.Sums[i], out PropertyValue value) && !group.Sums[i].TryAdd(value))
            {
                throw new InvalidSumException(
                    $"'{_grouping.Sums[i]}' of {(element.Node is null ? "edge" : "node")} {element.Id} is not a number, so it cannot be "
                        + "added up: correct it, or select only numbers with a range in 'where'");
            }
        }
    }

    private sealed class Group(int sums)
    {
        public long Count { get; set; }

        public NumberSum[] Sums { get; } = [.. Enumerable.Range(0, sums).Select(static _ => new NumberSum())];
    }
}
