using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Findings;

/// <summary>Finds the writes that a request has not sent because of a fault, and that can explain its missing changes.</summary>
internal static class UnsentWrites
{
    /// <param name="usual">The calls without the fault.</param>
    /// <param name="actual">The calls under the fault.</param>
    /// <param name="tables">The tables that lack a change.</param>
    public static ObservedCall[] Of(IReadOnlyList<ObservedCall> usual, IReadOnlyList<ObservedCall> actual, IReadOnlyList<string> tables)
    {
        List<ObservedCall> unsent = WritesOf(usual), sent = WritesOf(actual);

        // Values distinguish a debit from a credit. A write with generated values is matched by its source line instead.
        RemovePairs(unsent, sent, static call => call.Text);
        RemovePairs(unsent, sent, static call => $"{call.Name} {call.SourceLines()}");

        // A view or a trigger changes a table that no statement names, so any write may then be the cause.
        bool hasUnnamedTable = tables.Any(table => !usual.Any(call => TableNames.IsWritten(table, call)));
        return [.. unsent.Where(call => hasUnnamedTable || MayChange(call, tables))];
    }

    private static List<ObservedCall> WritesOf(IEnumerable<ObservedCall> calls) =>
    [
        .. from call in calls
           where call is { Writes: true, Owner: CallOwners.Request } && !call.Statements.All(Transactions.IsBoundary)
           select call,
    ];

    private static void RemovePairs(List<ObservedCall> usual, List<ObservedCall> sent, Func<ObservedCall, string> keyOf)
    {
        foreach (ObservedCall call in sent.ToArray())
        {
            if (usual.Find(one => keyOf(one) == keyOf(call)) is { } same)
            {
                usual.Remove(same);
                sent.Remove(call);
            }
        }
    }

    private static bool MayChange(ObservedCall call, IReadOnlyList<string> tables) =>
        !TableNames.WrittenBy(call).Any() || tables.Any(table => TableNames.IsWritten(table, call));
}
