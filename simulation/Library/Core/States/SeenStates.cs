// States that differ only in the order of a HashSet or a Dictionary count as one. A step can still observe that order, so other orders of
// a known state are visited too: all of them in a small search, and the last one that reaches the state in a large search. Breadth first,
// that is the one that differs most from the first, typically its reverse. If another order leads to a new state, the order matters, and
// the search begins again with all orders.

namespace SimGraph.Simulation.States;

/// <summary>Why a state is to be visited.</summary>
internal enum Novelty
{
    None,
    New,

    /// <summary>A known state with another order.</summary>
    Reordered,

    /// <summary>The same, but so many have come that only the last of each state is visited.</summary>
    ReorderedLate,
}

/// <summary>The states that a search has entered.</summary>
internal sealed class SeenStates(bool triesAllOrders)
{
    private const int ReorderingsMax = 50_000;

    private readonly HashSet<ulong> _contents = [];
    private readonly HashSet<ulong> _orders = [];
    private int _reorderings;

    public int Count => _contents.Count;

    public Novelty Add(ValueDigest state)
    {
        bool hasOrder = state.Order != state.Content;
        bool isNew = _contents.Add(state.Content);
        if (!isNew && (!hasOrder || _orders.Contains(state.Order)))
        {
            return Novelty.None;
        }

        if (!isNew && !triesAllOrders && _reorderings == ReorderingsMax)
        {
            return Novelty.ReorderedLate;
        }

        if (hasOrder)
        {
            _orders.Add(state.Order);
        }

        _reorderings += isNew ? 0 : 1;
        return isNew ? Novelty.New : Novelty.Reordered;
    }
}
