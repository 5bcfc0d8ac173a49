namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Orders calls and responses by time. An event is encoded as twice the operation's index, plus one for a response.</summary>
internal static class EventOrder
{
    /// <summary>
    /// Calls sort before simultaneous responses, so the operations overlap. Operations with an unknown outcome have only a call.
    /// </summary>
    public static int[] Of<TAction>(IReadOnlyList<Operation<TAction>> operations)
    {
        long[] times = new long[2 * operations.Count];
        int answered = 0;
        for (int i = 0; i < operations.Count; i++)
        {
            Operation<TAction> operation = operations[i];
            times[2 * i] = operation.CalledAt;
            times[(2 * i) + 1] = operation.ReturnedAt;
            answered += operation.IsPending ? 0 : 1;
        }

        int[] events = new int[operations.Count + answered];
        int count = 0;
        for (int i = 0; i < times.Length; i++)
        {
            if (IsCall(i) || times[i] != Operation<TAction>.Never)
            {
                events[count++] = i;
            }
        }

        Array.Sort(events, (one, other) =>
        {
            int byTime = times[one].CompareTo(times[other]);
            int byKind = byTime != 0 ? byTime : (one & 1) - (other & 1);
            return byKind != 0 ? byKind : one - other;
        });
        return events;
    }

    public static bool IsCall(int moment) => (moment & 1) == 0;

    public static int OperationOf(int moment) => moment >> 1;
}
