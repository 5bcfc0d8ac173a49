// States that differ only in the order of a HashSet or a Dictionary count as one. A step can still observe that order, so other orders of
// a known state are visited too: all of them in a small search, and a few for each state in a large one. If one of them leads to a new
// state, the order matters, and the search begins again with all orders.

using System.Runtime.InteropServices;

namespace SimGraph.Simulation.States;

/// <summary>Why a state is to be visited.</summary>
internal enum Novelty
{
    None,
    New,
    Reordered,
}

/// <summary>The states that a search has entered.</summary>
internal sealed class SeenStates(bool triesAllOrders)
{
    private const int UnlimitedReorderings = 50_000;
    private const int ReorderingsPerState = 2;

    private readonly HashSet<ulong> _contents = [];
    private readonly HashSet<ulong> _orders = [];
    private readonly Dictionary<ulong, int> _reorderings = [];

    public int Count => _contents.Count;

    /// <summary>Includes the other orders of states.</summary>
    public int Visits { get; private set; }

    public bool HasSkippedOrders { get; private set; }

    public Novelty Add(ValueDigest state)
    {
        bool isNew = _contents.Add(state.Content);
        if (!isNew && (state.Order == state.Content || _orders.Contains(state.Order) || IsSkipped(state.Content)))
        {
            return Novelty.None;
        }

        if (state.Order != state.Content)
        {
            _orders.Add(state.Order);
        }

        Visits++;
        return isNew ? Novelty.New : Novelty.Reordered;
    }

    private bool IsSkipped(ulong content)
    {
        bool isSkipped = !triesAllOrders
            && CollectionsMarshal.GetValueRefOrAddDefault(_reorderings, content, out _)++ >= ReorderingsPerState
            && Visits - Count >= UnlimitedReorderings;
        HasSkippedOrders |= isSkipped;
        return isSkipped;
    }
}
