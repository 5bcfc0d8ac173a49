using SimGraph.Simulation.Linearizability.Search;

namespace SimGraph.Simulation.Linearizability.Explanations;

/// <summary>Finds the point at which a partition stops being linearizable, and a small subset that is not linearizable either.</summary>
/// <param name="model">The semantics of the operations.</param>
/// <param name="partition">A non-linearizable partition.</param>
/// <param name="budget">Limits the work. If it runs out, the explanation is correct but not minimal.</param>
internal sealed class Explainer<TState, TAction>(
    ISequentialModel<TState, TAction> model, Partition<TState, TAction> partition, CheckBudget budget)
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    /// <summary>A single search may use at most the budget divided by this, to leave enough for the others.</summary>
    private const long PartOfBudget = 8;

    private readonly long _stepsPerSearch = budget.StepsMax / PartOfBudget;

    /// <param name="blocked">The furthest response at which the search got stuck. All earlier responses can be linearized.</param>
    public Explanation<TState, TAction> Explain(Operation<TAction> blocked)
    {
        Operation<TAction>[] answered = [.. partition.Operations.Where(static operation => !operation.IsPending)];
        Array.Sort(answered, static (one, other) => one.ReturnedAt.CompareTo(other.ReturnedAt));
        int reached = Array.FindIndex(answered, operation => ReferenceEquals(operation, blocked));
        int? first = FirstBreak(answered, reached);
        Operation<TAction> broken = answered[first ?? reached];

        // Even if the first break was not found in time, the original search shows that the operations called before the blocked response
        // contradict each other.
        IEnumerable<Operation<TAction>> contradiction = first is null
            ? partition.Operations.Where(operation => operation.CalledAt <= blocked.ReturnedAt)
            : Until(partition.Operations, broken.ReturnedAt);
        CheckBudget most = budget.Part(budget.StepsMax - (2 * _stepsPerSearch) - budget.Steps, budget.MemoryBytesMax);
        var finder = new CoreFinder<TState, TAction>(model, partition, broken, most);
        List<Kept<TAction>> rest = finder.Reduce(contradiction);
        budget.Charge(most);

        List<Operation<TAction>> coreBefore = Until(rest.Select(static kept => kept.Now), broken.ReturnedAt - 1);
        List<Placed<TState, TAction>> coreOrder = Order(coreBefore, Search(coreBefore));
        List<Operation<TAction>> earlier = Until(partition.Operations, broken.ReturnedAt - 1);
        return new Explanation<TState, TAction>(
            partition,
            broken,
            first ?? reached,
            Order(earlier, Search(earlier)),
            [.. rest.Where(static kept => !kept.IsAnyTime).Select(static kept => kept.Now)],
            finder.IsSmallest,
            [.. rest.Where(static kept => kept.IsAnyTime).Select(static kept => kept.Original)],
            coreOrder);
    }

    /// <summary>
    /// Finds the first response that is impossible regardless of later responses; null if the budget runs out. Usually it is the response
    /// at which the search got stuck. It is a later one if the operations in progress at that point could still have returned results that
    /// make the history linearizable.
    /// </summary>
    private int? FirstBreak(Operation<TAction>[] answered, int reached)
    {
        int low = reached;
        int high = answered.Length - 1;
        int middle = low;
        while (low < high)
        {
            switch (Search(Until(partition.Operations, answered[middle].ReturnedAt)).Verdict)
            {
                case Verdict.NotLinearizable:
                    high = middle;
                    break;
                case Verdict.Linearizable:
                    low = middle + 1;
                    break;
                default:
                    return null;
            }

            middle = low + ((high - low) / 2);
        }

        return high;
    }

    /// <summary>The history up to a time, with the operations in progress left pending (linearizability is prefix-closed).</summary>
    private List<Operation<TAction>> Until(IEnumerable<Operation<TAction>> operations, long time)
    {
        var until = new List<Operation<TAction>>();
        foreach (Operation<TAction> operation in operations)
        {
            if (operation.CalledAt > time)
            {
                continue;
            }

            if (operation.ReturnedAt <= time || operation.IsPending)
            {
                until.Add(operation);
            }
            else if (!model.IsRead(operation.Action))
            {
                until.Add(operation with { Action = model.Forget(operation.Action), ReturnedAt = Operation<TAction>.Never });
            }
        }

        return until;
    }

    private List<Placed<TState, TAction>> Order(List<Operation<TAction>> operations, Linearization found)
    {
        TState state = partition.Initial;
        var order = new List<Placed<TState, TAction>>(found.Order.Length);
        foreach (int number in found.Order)
        {
            model.TryStep(state, operations[number].Action, out state);
            order.Add(new Placed<TState, TAction>(operations[number], state));
        }

        return order;
    }

    private Linearization Search(List<Operation<TAction>> operations)
    {
        CheckBudget part = budget.Part(_stepsPerSearch, budget.MemoryBytesMax);
        Linearization result = new LinearizabilitySearch<TState, TAction>(model, partition with { Operations = operations }).Run(part);
        budget.Charge(part);
        return result;
    }
}
