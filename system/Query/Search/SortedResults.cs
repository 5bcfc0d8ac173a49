using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Sorts results stably, keeping only the first ones if there is a limit.</summary>
internal sealed class SortedResults<T>(ImmutableArray<SortKey> sort, int? limit, SearchBudget budget)
{
    private readonly SortedSet<Row> _rows = new(new NumberedOrder(new RowOrder([.. sort.Select(static key => key.IsDescending)])));
    private ulong _count;

    public bool IsFull => _rows.Count == limit;

    /// <summary>The results in order, with their sort keys.</summary>
    public IEnumerable<(PropertyValue[] Values, T Result)> Results => _rows.Select(static row => (row.Values, row.Result));

    /// <summary>Adds a result. Returns false if it is not among the first ones.</summary>
    /// <param name="values">One value per sort key; of kind None if the value is missing.</param>
    /// <param name="result">The result to sort.</param>
    /// <param name="number">Orders results with equal values, and identifies one that is added again. By default they are counted.</param>
    public bool Add(PropertyValue[] values, T result, ulong? number = null)
    {
        var row = new Row(values, number ?? _count++, result);
        if (IsFullBefore(values, row.Number))
        {
            return false;
        }

        if (_rows.Add(row))
        {
            budget.Remember(SearchBudget.BytesOf(values));
        }

        if (_rows.Count > limit)
        {
            Row last = _rows.Max;
            _rows.Remove(last);
            budget.Forget(SearchBudget.BytesOf(last.Values));
        }

        return true;
    }

    /// <summary>True if the limit is reached by results that come before one with these values and this number.</summary>
    public bool IsFullBefore(PropertyValue[] values, ulong number) =>
        IsFull && _rows.Comparer.Compare(_rows.Max, new Row(values, number, default!)) < 0;

    private readonly record struct Row(PropertyValue[] Values, ulong Number, T Result);

    private sealed class NumberedOrder(RowOrder order) : IComparer<Row>
    {
        public int Compare(Row x, Row y)
        {
            int values = order.Compare(x.Values, y.Values);
            return values != 0 ? values : x.Number.CompareTo(y.Number);
        }
    }
}
