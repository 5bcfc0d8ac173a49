// The fast way to "linearizable": the system says in which order it applied the writes (a simulation sees the log), so only the reads
// have to be placed. Each read goes to the first state that gives its answer and that is not before anything which ended before the read
// began; that is the best place for all reads after it. Linear in the length of the history, as a read's answer is at most as far away as
// writes overlap with it. It proves, and never refutes: when it fails, a search decides.

namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Tries the order that the system claims.</summary>
internal static class CommitOrderWitness
{
    /// <summary>True if the positions are an order that explains every answer within real time.</summary>
    public static bool Explains<TState, TAction>(ISequentialModel<TState, TAction> model, Partition<TState, TAction> partition)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        IReadOnlyList<Operation<TAction>> operations = partition.Operations;
        if (!TryOrder(model, operations, out int[] writes))
        {
            return false;
        }

        int[] places = new int[operations.Count];
        var states = new List<TState>(writes.Length + 1) { partition.Initial };
        foreach (int write in writes)
        {
            if (!model.TryStep(states[^1], operations[write].Action, out TState next))
            {
                return false;
            }

            places[write] = states.Count;
            states.Add(next);
        }

        return RespectsRealTime(model, operations, places, states);
    }

    /// <summary>The writes that have a position, in that order; false if one that was answered has none.</summary>
    private static bool TryOrder<TState, TAction>(
        ISequentialModel<TState, TAction> model, IReadOnlyList<Operation<TAction>> operations, out int[] writes)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        writes = new int[operations.Count];
        int count = 0;
        for (int i = 0; i < operations.Count; i++)
        {
            if (IsPlacedWrite(model, operations[i]))
            {
                writes[count++] = i;
            }
            else if (!operations[i].IsPending && !model.IsRead(operations[i].Action))
            {
                return false;
            }
        }

        Array.Resize(ref writes, count);
        Array.Sort(writes, (one, other) =>
        {
            int byPosition = operations[one].Position!.Value.CompareTo(operations[other].Position!.Value);
            return byPosition != 0 ? byPosition : one - other;
        });
        return true;
    }

    private static bool IsPlacedWrite<TState, TAction>(ISequentialModel<TState, TAction> model, Operation<TAction> operation)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
        => operation.Position is not null && !model.IsRead(operation.Action);

    /// <summary>
    /// Goes through calls and answers in time. Whatever has ended is before whatever begins; a write that produces state n is before one
    /// that produces a later one.
    /// </summary>
    private static bool RespectsRealTime<TState, TAction>(
        ISequentialModel<TState, TAction> model, IReadOnlyList<Operation<TAction>> operations, int[] places, List<TState> states)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        int ended = 0;
        foreach (int moment in EventOrder.Of(operations))
        {
            int number = EventOrder.OperationOf(moment);
            if (!EventOrder.IsCall(moment))
            {
                ended = Math.Max(ended, places[number]);
            }
            else if (IsPlacedWrite(model, operations[number]))
            {
                if (places[number] <= ended)
                {
                    return false;
                }
            }
            else if (!operations[number].IsPending && !TryPlace(model, operations[number].Action, ended, states, out places[number]))
            {
                return false;
            }
        }

        return true;
    }

    private static bool TryPlace<TState, TAction>(
        ISequentialModel<TState, TAction> model, TAction read, int first, List<TState> states, out int place)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        for (place = first; place < states.Count; place++)
        {
            if (model.TryStep(states[place], read, out _))
            {
                return true;
            }
        }

        return false;
    }
}
