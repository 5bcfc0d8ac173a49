// One broken part breaks the whole history, and among parts of equal length some take a thousand times longer than others. So the
// searches take turns, each longer than the one before: a part that breaks soon is found soon, wherever it stands. All of them remember
// what they have seen; when the memory is too short for that, those that are left start again, one after the other, each with all of it.

namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Searches partitions until one is broken or each has a verdict or a limit is reached.</summary>
internal sealed class SearchInTurns<TState, TAction>(ISequentialModel<TState, TAction> model, SearchBudget budget)
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    private const long FirstTurn = 4096;
    private const long Growth = 4;
    private readonly List<Entry> _open = [];
    private bool _isBroken;

    /// <summary>Adds a partition.</summary>
    /// <param name="partition">Its operations.</param>
    /// <param name="report">Told how far its search is, each time that it had a turn.</param>
    public void Add(Partition<TState, TAction> partition, Action<SearchResult> report) => _open.Add(new Entry(partition, report));

    public void Run()
    {
        bool isMoving = true;
        for (long turn = FirstTurn; isMoving && _open.Count > 1 && !_isBroken && !budget.IsSpent; turn *= Growth)
        {
            long before = budget.Steps;
            long memory = budget.MemoryBytesMax / _open.Count;
            for (int i = 0; i < _open.Count && !_isBroken;)
            {
                if (TakeTurn(_open[i], turn, memory))
                {
                    _open.RemoveAt(i);
                }
                else
                {
                    i++;
                }
            }

            isMoving = budget.Steps > before;
        }

        // The last one goes on where it is; of several, each needs the memory of the others.
        if (_open.Count > 1)
        {
            _open.ForEach(static entry => entry.Search = null);
        }

        while (_open.Count > 0 && !_isBroken && !budget.IsSpent)
        {
            TakeTurn(_open[0], long.MaxValue, budget.MemoryBytesMax);
            _open.RemoveAt(0);
        }
    }

    /// <summary>True if it has a verdict.</summary>
    private bool TakeTurn(Entry entry, long steps, long memory)
    {
        entry.Search ??= new LinearizabilitySearch<TState, TAction>(model, entry.Partition);
        SearchBudget part = budget.Part(steps, memory);
        SearchResult result = entry.Search.Run(part);
        budget.Charge(part);
        entry.Report(result);
        _isBroken |= result.Verdict == Verdict.NotLinearizable;
        return result.Verdict != Verdict.Unknown;
    }

    private sealed class Entry(Partition<TState, TAction> partition, Action<SearchResult> report)
    {
        public Partition<TState, TAction> Partition { get; } = partition;

        public Action<SearchResult> Report { get; } = report;

        public LinearizabilitySearch<TState, TAction>? Search { get; set; }
    }
}
