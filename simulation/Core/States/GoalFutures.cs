// Without IsValidEnd, a state without a step may be the end of the work or a deadlock. A model whose work ends has a goal after which every
// execution stops. One that can go on for ever after each goal is meant to keep running. The search itself keeps no edges, and so cannot
// tell the two apart. This second pass is needed only if all the ends that it has met lie before a goal.

namespace SimGraph.Simulation.States;

/// <summary>How far the longest execution from a state goes, in ascending order.</summary>
internal enum Future
{
    Ends,

    /// <summary>A bound forbids its next step, so it may or may not end.</summary>
    ReachesBound,
    Endless,
}

/// <summary>Finds depth first what can follow the goals of a model.</summary>
/// <param name="space">A space whose search is complete.</param>
/// <param name="triesAllOrders">Whether other orders of the sets of a state lead to other states.</param>
internal sealed class GoalFutures<TState, TStep>(IUserSpace<TState, TStep> space, bool triesAllOrders)
{
    /// <summary>A state counts as endless while it is on the path, because a step back to it closes a cycle.</summary>
    private readonly Dictionary<ValueDigest, Future> _futures = [];
    private readonly Stack<Visit> _path = [];

    /// <summary>Returns the shortest future of any goal; null if it is cancelled.</summary>
    public Future? FindShortest(CancellationToken cancellation)
    {
        TState initial = space.Initial();
        Enter(initial, KeyOf(initial));
        Future shortest = Future.Endless;
        while (shortest != Future.Ends && _path.TryPeek(out Visit? visit))
        {
            if (cancellation.IsCancellationRequested)
            {
                return null;
            }

            if (visit.Steps.MoveNext())
            {
                Follow(visit, space.Next(visit.State, visit.Steps.Current));
            }
            else if (Leave(visit) is var future && future < shortest && space.IsGoal(visit.State))
            {
                shortest = future;
            }
        }

        return shortest;
    }

    private ValueDigest KeyOf(TState state) => triesAllOrders ? space.DigestOf(state) : ValueDigest.Of(space.DigestOf(state).Content);

    private void Enter(TState state, ValueDigest key)
    {
        _futures[key] = Future.Endless;
        _path.Push(new Visit(state, key, space.Steps(state).GetEnumerator()));
    }

    private void Follow(Visit visit, TState next)
    {
        ValueDigest key = KeyOf(next);
        if (key.Content == visit.Key.Content)
        {
            return;
        }

        if (_futures.TryGetValue(key, out Future known))
        {
            visit.Add(known);
        }
        else
        {
            Enter(next, key);
        }
    }

    private Future Leave(Visit visit)
    {
        _path.Pop().Steps.Dispose();
        Future future = _futures[visit.Key] = visit.Longest ?? (space.HasStep(visit.State) ? Future.ReachesBound : Future.Ends);
        if (_path.TryPeek(out Visit? before))
        {
            before.Add(future);
        }

        return future;
    }

    private sealed record Visit(TState State, ValueDigest Key, IEnumerator<TStep> Steps)
    {
        /// <summary>Null until a step has led to another state.</summary>
        public Future? Longest { get; private set; }

        public void Add(Future ofSuccessor) => Longest = Longest > ofSuccessor ? Longest : ofSuccessor;
    }
}
