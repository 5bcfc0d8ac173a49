// The fast path to "linearizable": the system reports the order in which it applied the writes (a simulation can see the log), so only the
// reads have to be placed. Each read goes to the earliest state that yields its result and does not precede any operation that ended before
// the read began; that position leaves the most room for later reads. The cost is linear in the history's length, because a read scans only
// past the writes that overlap it. The witness can prove linearizability but never refute it: if it fails, a search decides.

namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Checks a partition against the commit order that the system reports.</summary>
internal static class CommitOrderWitness
{
    /// <summary>True if the commit order explains every response and respects real time.</summary>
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

    /// <summary>Sorts the writes that have a position. Returns false if a completed write has none.</summary>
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
    /// Walks through calls and responses in time order, and checks that each operation is placed after all operations that ended before it
    /// began. The place of a write is the index of the state that it produces.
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
