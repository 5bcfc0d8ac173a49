// One non-linearizable partition decides the entire history, and some partitions take a thousand times longer than others of the same
// length. So the searches run round-robin with growing slices, and a partition that fails quickly is found quickly, wherever it is in the
// list. Each search keeps its visited states. If memory is too short for that, the remaining searches restart one at a time with all the
// memory.

namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Searches partitions until one is not linearizable, all have a verdict, or a limit is reached.</summary>
internal sealed class SearchInTurns<TState, TAction>(ISequentialModel<TState, TAction> model, CheckBudget budget)
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    private const long FirstTurn = 4096;
    private const long Growth = 4;
    private readonly List<Entry> _open = [];
    private bool _isBroken;

    /// <summary>Adds a partition.</summary>
    /// <param name="partition">The partition to search.</param>
    /// <param name="report">Receives the state of the search after every turn.</param>
    public void Add(Partition<TState, TAction> partition, Action<Linearization> report) => _open.Add(new Entry(partition, report));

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

        // A single remaining search resumes. Several restart, because each needs the memory that the others hold.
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

    /// <summary>Returns true if the search has reached a verdict.</summary>
    private bool TakeTurn(Entry entry, long steps, long memory)
    {
        entry.Search ??= new LinearizabilitySearch<TState, TAction>(model, entry.Partition);
        CheckBudget part = budget.Part(steps, memory);
        Linearization result = entry.Search.Run(part);
        budget.Charge(part);
        entry.Report(result);
        _isBroken |= result.Verdict == Verdict.NotLinearizable;
        return result.Verdict != Verdict.Unknown;
    }

    private sealed class Entry(Partition<TState, TAction> partition, Action<Linearization> report)
    {
        public Partition<TState, TAction> Partition { get; } = partition;

        public Action<Linearization> Report { get; } = report;

        public LinearizabilitySearch<TState, TAction>? Search { get; set; }
    }
}
