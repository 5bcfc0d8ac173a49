namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Calls and answers of a history in real time. An event is a number: twice the operation, plus one for its answer.</summary>
internal static class EventOrder
{
    /// <summary>At the same time, calls come first: then the two overlap. Operations of unknown outcome have a call only.</summary>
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
