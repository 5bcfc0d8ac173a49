// A sort with a limit reads the index on its first key from the right end, and stops when it has enough. The index only proposes elements;
// they are ranked as in any other sort, so it never changes a result.
//
// If few elements meet the filter, reading all of them is cheaper than finding them in the index. Which is the case is not known in
// advance, so the walk gives up as soon as another access path is known to cost about what the walk has cost so far.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Finds the first results of a sorted search through the index on its first sort key. Used once.</summary>
internal sealed class IndexOrder(ElementReader reader, GraphSearch search)
{
    private const int Growth = 4;

    private readonly ElementOrder _order = new(search);
    private readonly SortedResults<ElementId> _sorted = new(search.Sort, search.Limit, reader.Budget);
    private readonly IndexDefinition _index = new(search.Start.Kind, search.Sort[0].Key);
    private long _read;
    private long _alternativeMax = (long)Growth * search.Limit!.Value;
    private StartElements? _alternative;

    private PropertyCondition? Condition => search.Start.Properties.FirstOrDefault(filter => filter.Key == _index.Key)?.Condition;

    /// <summary>True if the search can use the order of an index.</summary>
    public static async Task<bool> FitsAsync(ElementReader reader, GraphSearch search) =>
        search is { Sort: [SortKey first, ..], Limit: not null, Start.Ids: null, Steps.IsEmpty: true, Grouping: null, Algorithm: null }
        && await reader.HasIndexAsync(new IndexDefinition(search.Start.Kind, first.Key));

    /// <summary>Returns the access path that the search begins with.</summary>
    public async Task<PlanStep> ExplainAsync() =>
        (await StartElements.TryChooseAsync(reader, search.Start, _alternativeMax))?.Plan ?? new PlanStep("index-order", [_index.Key]);

    public async Task<IEnumerable<(PropertyValue[] Values, ElementId Element)>> SortAsync()
    {
        _alternative = await StartElements.TryChooseAsync(reader, search.Start, _alternativeMax);
        await WalkAsync();
        if (_alternative is not null)
        {
            await _alternative.ReadAsync(element =>
            {
                Add(element);
                return ValueTask.FromResult(true);
            });
        }
        else if (!_sorted.IsFull && Condition is null)
        {
            // The elements without the property come last, and are not in the index.
            await (await StartElements.ChooseAsync(reader, search.Start)).ReadAsync(element =>
                ValueTask.FromResult(element.Properties.TryGet(_index.Key, out _) || Add(element) || search.Sort.Length > 1));
        }

        return _sorted.Results;
    }

    private async Task WalkAsync()
    {
        PropertyValue? last = null;
        while (_alternative is null && !_sorted.IsFull)
        {
            ElementId[] page = await reader.ListIndexAsync(_index, Condition, search.Sort[0].IsDescending, last, PageSize());
            if (page.Length == 0)
            {
                return;
            }

            foreach (ElementId id in page)
            {
                last = await OfferAsync(id);
            }

            await OfferTiesAsync(last!.Value);
        }
    }

    /// <summary>A page may end among equal values, of which those with the smallest ids come first in both directions.</summary>
    private async Task OfferTiesAsync(PropertyValue value)
    {
        PropertyPosition? after = null;
        do
        {
            var query = new FindByProperty(_index.Target, _index.Key, PropertyCondition.Exactly(value), after, PageSize());
            var page = (ElementsAnswer)await reader.AskAsync(query);
            after = page.Next;
            foreach (ElementId id in page.Elements)
            {
                PropertyValue stored = await OfferAsync(id);
                if (search.Sort.Length == 1 && _sorted.IsFullBefore([stored], id.Value))
                {
                    // Ids ascend only among identical values. An equal number of the other kind may still have a smaller id.
                    after = new PropertyPosition(stored, new ElementId(ulong.MaxValue));
                    break;
                }
            }
        }
        while (after is not null && _alternative is null);
    }

    /// <summary>Adds an element of the index if it meets the filter, and returns its indexed value.</summary>
    private async ValueTask<PropertyValue> OfferAsync(ElementId id)
    {
        GraphElement element = await reader.ElementAsync(_index.Target, id);
        if (await reader.SelectsAsync(search.Start, element))
        {
            Add(element);
        }

        if (++_read > _alternativeMax && _alternative is null)
        {
            _alternativeMax *= Growth;
            _alternative = await StartElements.TryChooseAsync(reader, search.Start, _alternativeMax);
        }

        element.Properties.TryGet(_index.Key, out PropertyValue value);
        return value;
    }

    private bool Add(GraphElement element) => _sorted.Add(_order.ValuesOf(element.Properties)!, element.Id, element.Id.Value);

    private int PageSize() => (int)Math.Min(reader.PageSize, Math.Max(search.Limit!.Value, _read));
}
