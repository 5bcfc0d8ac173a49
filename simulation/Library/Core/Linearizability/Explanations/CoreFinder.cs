// Minimizes a non-linearizable history with reductions that keep the conclusion valid for the full history. Each reduction maps a
// linearizable history to a linearizable one:
//
//   remove reads;
//   remove writes that, according to the model, no remaining operation observes;
//   let a write take effect at any time or never, regardless of its response.
//
// A reduction is kept if the result is still not linearizable, so the remaining operations contradict each other regardless of the removed
// ones. Most operations are irrelevant, so all are tried first, then halves, then quarters, and finally single operations (as in Zeller and
// Hildebrandt, "Simplifying and isolating failure-inducing input", 2002).

using SimGraph.Simulation.Linearizability.Search;

namespace SimGraph.Simulation.Linearizability.Explanations;

/// <summary>Finds a small part of a history that is not linearizable either.</summary>
internal sealed class CoreFinder<TState, TAction>(
    ISequentialModel<TState, TAction> model, Partition<TState, TAction> partition, Operation<TAction> broken, CheckBudget budget)
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    /// <summary>
    /// The initial budget of one attempt. Most attempts are decided within a few hundred steps, and the rest may become unnecessary once
    /// those have succeeded.
    /// </summary>
    private const long FirstStepsPerAttempt = 2_000;

    /// <summary>A search without backtracking takes one or two steps per operation.</summary>
    private const long StepsPerOperation = 4;

    private const long Growth = 10;
    private const long StepsPerAttemptMax = 200_000;

    /// <summary>The number of model queries that cost about as much as one search step.</summary>
    private const int QuestionsPerStep = 4;

    private List<Kept<TAction>> _rest = [];
    private long _stepsPerAttempt;
    private bool _isDecided;

    /// <summary>
    /// True if removing any one remaining operation makes the history linearizable; false if the budget ran out before that was known.
    /// </summary>
    public bool IsSmallest { get; private set; }

    /// <param name="operations">A non-linearizable history in call order. The broken operation is never removed.</param>
    public List<Kept<TAction>> Reduce(IEnumerable<Operation<TAction>> operations)
    {
        _rest = [.. operations.Select(static operation => new Kept<TAction>(operation, operation))];
        _stepsPerAttempt = FirstStepsPerAttempt;
        while (!IsSmallest && !budget.IsSpent && _stepsPerAttempt <= StepsPerAttemptMax)
        {
            for (int size = _rest.Count; size > 1; size /= 2)
            {
                LeaveOut(size);
            }

            bool isSmaller = true;
            while (isSmaller && !budget.IsSpent)
            {
                _isDecided = true;
                isSmaller = LeaveOut(1) | FreeWrites();
            }

            IsSmallest = !isSmaller && _isDecided && !budget.IsSpent;
            _stepsPerAttempt *= Growth;
        }

        return _rest;
    }

    /// <summary>Tries to remove chunks of the given size, oldest first. Returns true if any chunk was removed.</summary>
    private bool LeaveOut(int size)
    {
        bool isSmaller = false;
        for (int start = 0; start < _rest.Count && !budget.IsSpent;)
        {
            int end = Math.Min(start + size, _rest.Count);
            List<Kept<TAction>> smaller = Without(start, end);
            if (smaller.Count < _rest.Count && IsBroken(smaller))
            {
                start = end - (_rest.Count - smaller.Count);
                _rest = smaller;
                isSmaller = true;
            }
            else
            {
                start = end;
            }
        }

        return isSmaller;
    }

    /// <summary>Removes the operations from start to end that no remaining operation observes.</summary>
    private List<Kept<TAction>> Without(int start, int end)
    {
        bool[] leaves = new bool[_rest.Count];
        var staying = new List<int>();
        var writes = new List<int>();
        for (int i = 0; i < leaves.Length; i++)
        {
            leaves[i] = i >= start && i < end && !ReferenceEquals(_rest[i].Now, broken);
            if (!leaves[i])
            {
                staying.Add(i);
            }
            else if (!model.IsRead(_rest[i].Now.Action))
            {
                writes.Add(i);
            }
        }

        // A write that has to stay because it is observed may itself observe others.
        for (int i = 0; i < staying.Count && writes.Count > 0; i++)
        {
            TAction observer = _rest[staying[i]].Now.Action;
            budget.Spend(1 + (writes.Count / QuestionsPerStep));
            if (budget.IsSpent)
            {
                return _rest;
            }

            foreach (int write in writes)
            {
                if (model.Observes(observer, _rest[write].Now.Action))
                {
                    leaves[write] = false;
                    staying.Add(write);
                }
            }

            writes.RemoveAll(write => !leaves[write]);
        }

        return [.. _rest.Where((_, i) => !leaves[i])];
    }

    /// <summary>Tries to let each write take effect at any time. Returns true if that worked for any write.</summary>
    private bool FreeWrites()
    {
        bool isFreer = false;
        for (int place = 0; place < _rest.Count && !budget.IsSpent; place++)
        {
            Kept<TAction> kept = _rest[place];
            if (ReferenceEquals(kept.Now, broken) || kept.IsAnyTime || model.IsRead(kept.Now.Action))
            {
                continue;
            }

            _rest[place] = kept.AtAnyTime(model.Forget(kept.Now.Action));
            if (IsBroken(_rest))
            {
                isFreer = true;
            }
            else
            {
                _rest[place] = kept;
            }
        }

        return isFreer;
    }

    private bool IsBroken(List<Kept<TAction>> rest)
    {
        CheckBudget part = budget.Part(Math.Max(_stepsPerAttempt, StepsPerOperation * rest.Count), budget.MemoryBytesMax);
        Partition<TState, TAction> smaller = partition with { Operations = [.. rest.Select(static kept => kept.Now)] };
        Verdict verdict = new LinearizabilitySearch<TState, TAction>(model, smaller).Run(part).Verdict;
        budget.Charge(part);
        budget.Spend(rest.Count);
        _isDecided &= verdict != Verdict.Unknown;
        return verdict == Verdict.NotLinearizable;
    }
}
