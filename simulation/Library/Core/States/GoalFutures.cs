// Without IsValidEnd, a state without a step may be the end of the work or a deadlock. If every execution stops after every goal, the work
// of the model ends. If it can go on for ever after each goal, it is meant to keep running. The search itself keeps no edges, and so cannot
// tell the two apart. These further passes can, and their answers do not depend on the order of the steps.
//
// The first of these cases that applies decides:
// - The model stops after a goal, on the shortest way to one of its ends; or it has a goal after which every execution stops. That is a
//   pass, which cannot tell an intended end from a deadlock.
// - It has a goal after which it runs until the bound of timeouts stops it. That is inconclusive.
// - It can go on for ever after each goal, as threads do that take locks in a loop. That is a deadlock.

using System.Collections.Immutable;

namespace SimGraph.Simulation.States;

/// <summary>How far the longest execution from a state goes, in ascending order.</summary>
internal enum Future
{
    Ends,

    /// <summary>The search does not follow one of its timers, so it may or may not end.</summary>
    ReachesBound,
    Endless,
}

/// <summary>Finds what can follow the goals of a model, and whether it can stop without one.</summary>
/// <param name="space">A space whose search is complete.</param>
/// <param name="triesAllOrders">Whether other orders of the sets of a state lead to other states.</param>
internal sealed class GoalFutures<TState, TStep>(IUserSpace<TState, TStep> space, bool triesAllOrders)
{
    /// <summary>A state counts as endless while it is on the path, because a step back to it closes a cycle.</summary>
    private readonly Dictionary<ValueDigest, Future> _futures = [];
    private readonly Stack<Visit> _path = [];

    /// <summary>Returns the futures of the given goals, and of all goals after them. They are incomplete if it is cancelled.</summary>
    public HashSet<Future> Find(IEnumerable<TState> goals, CancellationToken cancellation)
    {
        HashSet<Future> found = [];
        foreach (TState goal in goals.Where(goal => !_futures.ContainsKey(KeyOf(goal))))
        {
            Enter(goal, KeyOf(goal));
            while (!cancellation.IsCancellationRequested && _path.TryPeek(out Visit? visit))
            {
                if (visit.Steps.MoveNext())
                {
                    Follow(visit, space.Next(visit.State, visit.Steps.Current));
                }
                else if (Leave(visit) is var future && !found.Contains(future) && space.IsGoal(visit.State))
                {
                    found.Add(future);
                }
            }
        }

        return found;
    }

    /// <summary>Returns a shortest execution that stops without having reached a goal; null if there is none, or it is cancelled.</summary>
    public TStep[]? FindStopBeforeGoal(CancellationToken cancellation)
    {
        TState initial = space.Initial();
        HashSet<ValueDigest> seen = [KeyOf(initial)];
        Queue<(TState State, ImmutableStack<TStep> Steps)> open = new([(initial, ImmutableStack<TStep>.Empty)]);
        while (!cancellation.IsCancellationRequested && open.Count > 0)
        {
            (TState state, ImmutableStack<TStep> steps) = open.Dequeue();
            if (space.IsGoal(state))
            {
                continue;
            }

            foreach (TStep step in space.Steps(state))
            {
                TState next = space.Next(state, step);
                if (seen.Add(KeyOf(next)))
                {
                    open.Enqueue((next, steps.Push(step)));
                }
            }

            if (!space.HasStep(state))
            {
                return [.. steps.Reverse()];
            }
        }

        return null;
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
        if (key.Content == visit.Key.Content && space.AreEqual(next, visit.State))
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
        visit.Add(space.HasUnfollowedTimer(visit.State) ? Future.ReachesBound : Future.Ends);
        _futures[visit.Key] = visit.Longest;
        if (_path.TryPeek(out Visit? before))
        {
            before.Add(visit.Longest);
        }

        return visit.Longest;
    }

    private sealed record Visit(TState State, ValueDigest Key, IEnumerator<TStep> Steps)
    {
        public Future Longest { get; private set; }

        public void Add(Future future) => Longest = Longest > future ? Longest : future;
    }
}
