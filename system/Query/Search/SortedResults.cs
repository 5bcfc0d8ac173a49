using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Sorts results stably, keeping only the first ones if there is a limit.</summary>
internal sealed class SortedResults<T>(ImmutableArray<SortKey> sort, int? limit, SearchBudget budget)
{
    private readonly SortedSet<Row> _rows = new(new NumberedOrder(new RowOrder([.. sort.Select(static key => key.IsDescending)])));
    private long _count;

    /// <summary>The results in order, with their sort keys.</summary>
    public IEnumerable<(PropertyValue[] Values, T Result)> Results => _rows.Select(static row => (row.Values, row.Result));

    /// <summary>Adds a result.</summary>
    /// <param name="values">One value per sort key; of kind None if the value is missing.</param>
    /// <param name="result">The result to sort.</param>
    public void Add(PropertyValue[] values, T result)
    {
        budget.Remember(SearchBudget.BytesOf(values));
        _rows.Add(new Row(values, _count++, result));
        if (_rows.Count > limit)
        {
            Row last = _rows.Max;
            _rows.Remove(last);
            budget.Forget(SearchBudget.BytesOf(last.Values));
        }
    }

    private readonly record struct Row(PropertyValue[] Values, long Number, T Result);

    private sealed class NumberedOrder(RowOrder order) : IComparer<Row>
    {
        public int Compare(Row x, Row y)
        {
            int values = order.Compare(x.Values, y.Values);
            return values != 0 ? values : x.Number.CompareTo(y.Number);
        }
    }
}
