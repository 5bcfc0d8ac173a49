// The search of a state space, for users' protocols and for the database's consensus core alike.
//
// It remembers a visited state only by its 64-bit fingerprint, and keeps the state itself until all its steps are tried. Breadth first,
// the path to a violation is a shortest one. Depth first, only the states of one path are in memory, which suits large states.
//
// A search is inconclusive if it reaches --limit, --time or the end of memory, or if a Protocol reaches a depth of 500.

namespace SimGraph.Simulation.States;

internal sealed class StateSearch<TState, TStep>(IStateSpace<TState, TStep> space, StateSearchOptions options)
{
    private const int StatesPerReport = 512;

    // The set of fingerprints needs room to double.
    private const double MemoryShareMax = 0.6;

    private readonly IUserSpace<TState, TStep>? _user = space as IUserSpace<TState, TStep>;
    private readonly SeenStates _seen = new(options.TriesAllOrders);
    private readonly LinkedList<Visit> _open = [];

    /// <summary>By the content of a state, the visit of its last order; null once that has begun.</summary>
    private readonly Dictionary<ulong, LinkedListNode<Visit>?> _lastOrders = [];

    /// <summary>The first goal of each path, if the model has no <c>IsValidEnd</c>. All other goals can be reached from these.</summary>
    private readonly List<TState> _firstGoals = [];
    private Path? _path;
    private long _entered;
    private int _depth;
    private bool _hasReachedGoal;
    private int _ends;
    private Visit? _shownEnd;
    private bool _areEndsGoals = true;

    /// <summary>The steps to the state at which the search is, or has failed.</summary>
    public IReadOnlyList<TStep> CurrentSteps() => StepsOf(_path);

    /// <summary>The first state without a step; if possible, one that is reached without a goal.</summary>
    public (TState State, IReadOnlyList<TStep> Steps)? ShownEnd() => _shownEnd is { } end ? (end.State, StepsOf(end.Path)) : null;

    public StateSearchResult Run(CancellationToken cancellation)
    {
        StateSearchResult result;
        try
        {
            Enter(space.Initial(), from: null);
            result = Result(Search(cancellation));
        }
        catch (OutOfMemoryException)
        {
            _open.Clear();
            _firstGoals.Clear();
            result = Result(SearchEnd.Memory);
        }
#pragma warning disable CA1031 // Whatever the searched code throws is the result.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            result = Result(SearchEnd.Failure) with { Failure = failure };
        }

        _open.Clear();
        options.Progress?.Invoke(result.States, result.Depth);
        return result;
    }

    private static TStep[] StepsOf(Path? last)
    {
        var steps = new TStep[last?.Length ?? 0];
        for (Path? path = last; path is not null; path = path.Before)
        {
            steps[path.Length - 1] = path.Last;
        }

        return steps;
    }

    private static bool IsMemoryShort()
    {
#pragma warning disable RS0030 // This ends a search as inconclusive, and decides nothing in a run.
        GCMemoryInfo memory = GC.GetGCMemoryInfo();
#pragma warning restore RS0030
        return memory.HeapSizeBytes - memory.FragmentedBytes > MemoryShareMax * memory.TotalAvailableMemoryBytes;
    }

    private SearchEnd Search(CancellationToken cancellation)
    {
        while (_open.First?.Value is { } visit)
        {
            _path = visit.Path;
            int depth = _path?.Length ?? 0;
            _depth = Math.Max(_depth, depth);
            if (cancellation.IsCancellationRequested)
            {
                return SearchEnd.Cancelled;
            }

            if (_seen.Count >= options.StatesMax || depth >= options.DepthMax)
            {
                return depth >= options.DepthMax ? SearchEnd.Depth : SearchEnd.States;
            }

            visit.Steps ??= Begin(visit);
            if (!visit.Steps.MoveNext())
            {
                visit.Steps.Dispose();
                _open.RemoveFirst();
                if (IsDeadlock(visit))
                {
                    return SearchEnd.Deadlock;
                }

                continue;
            }

            _path = new Path(_path, visit.Steps.Current, depth + 1);
            Novelty novelty = Enter(space.Next(visit.State, _path.Last), visit);

            // The same state with another order came first, and has not led here.
            if (novelty == Novelty.New && visit.Novelty != Novelty.New && !options.TriesAllOrders)
            {
                return SearchEnd.OrderMatters;
            }

            if (novelty != Novelty.None && ++_entered % StatesPerReport == 0)
            {
                options.Progress?.Invoke(_seen.Count, _depth);
                if (IsMemoryShort())
                {
                    return SearchEnd.Memory;
                }
            }
        }

        return JudgeUndeclaredEnds(cancellation);
    }

    /// <summary>A model that is meant to keep running has a deadlock if it stops before its goal.</summary>
    private SearchEnd JudgeUndeclaredEnds(CancellationToken cancellation)
    {
        if (_user is not { DeclaresEnds: false } || !_hasReachedGoal || _shownEnd is null)
        {
            return SearchEnd.Complete;
        }

        _path = _shownEnd.Path;
        var goals = new GoalFutures<TState, TStep>(_user, options.TriesAllOrders);
        HashSet<Future> futures = goals.Find(_firstGoals, cancellation);

        // A protocol that retries meets the bound of timeouts after some goals, although its work ends. Each of its ends must be a goal.
        bool isMeantToStop = futures.Contains(Future.Ends) && !futures.Contains(Future.Endless) && (futures.Count == 1 || _areEndsGoals);
        TStep[]? stop = futures.Count == 1 && !isMeantToStop ? goals.FindStopBeforeGoal(cancellation) : null;
        if (stop is not null && futures.Contains(Future.Endless))
        {
            _path = stop.Aggregate((Path?)null, static (before, step) => new Path(before, step, (before?.Length ?? 0) + 1));
            return SearchEnd.Deadlock;
        }

        return cancellation.IsCancellationRequested ? SearchEnd.Cancelled
            : isMeantToStop ? SearchEnd.Complete
            : stop is null ? SearchEnd.PossibleDeadlock : SearchEnd.PossibleDeadlockAtBound;
    }

    private IEnumerator<TStep> Begin(Visit visit)
    {
        if (visit.Novelty == Novelty.ReorderedLate)
        {
            _lastOrders[visit.Content] = null;
        }

        return space.Steps(visit.State).GetEnumerator();
    }

    private Novelty Enter(TState state, Visit? from)
    {
        ValueDigest digest = _user?.DigestOf(state) ?? ValueDigest.Of(space.Fingerprint(state));
        Novelty novelty = _seen.Add(digest);
        if (novelty == Novelty.ReorderedLate && _lastOrders.TryGetValue(digest.Content, out LinkedListNode<Visit>? earlier))
        {
            if (earlier is null)
            {
                return Novelty.None;
            }

            _open.Remove(earlier);
        }

        if (novelty == Novelty.None)
        {
            return novelty;
        }

        space.Check(state);

        // Only the ends of a user's model need the goals of each path. For other spaces, one goal is enough.
        bool isAfterGoal = (_user is null ? _hasReachedGoal : from?.IsAfterGoal == true) || space.IsGoal(state);
        _hasReachedGoal |= isAfterGoal;
        if (isAfterGoal && from?.IsAfterGoal != true && _user is { DeclaresEnds: false })
        {
            _firstGoals.Add(state);
        }

        var visit = new Visit(state, digest.Content, _path, isAfterGoal, novelty);
        LinkedListNode<Visit> open = options.IsDepthFirst ? _open.AddFirst(visit) : _open.AddLast(visit);
        if (novelty == Novelty.ReorderedLate)
        {
            _lastOrders[digest.Content] = open;
        }

        return novelty;
    }

    /// <summary>Also counts the state, if it has no step.</summary>
    private bool IsDeadlock(Visit visit)
    {
        if (_user is null || _user.HasStep(visit.State))
        {
            return false;
        }

        _ends += visit.Novelty == Novelty.New ? 1 : 0;
        _areEndsGoals = _areEndsGoals && space.IsGoal(visit.State);
        if (_shownEnd is null || (_shownEnd.IsAfterGoal && !visit.IsAfterGoal))
        {
            _shownEnd = visit;
        }

        return !_user.IsValidEnd(visit.State);
    }

    private StateSearchResult Result(SearchEnd end) => new(_seen.Count, _depth, end, _hasReachedGoal)
    {
        Ends = _ends,
        HasSkippedOrders = _lastOrders.Count > 0,
    };

    private sealed record Path(Path? Before, TStep Last, int Length);

    /// <summary>A state whose steps are still to be tried. It is after a goal if its path has passed through one.</summary>
    private sealed record Visit(TState State, ulong Content, Path? Path, bool IsAfterGoal, Novelty Novelty)
    {
        public IEnumerator<TStep>? Steps { get; set; }
    }
}
