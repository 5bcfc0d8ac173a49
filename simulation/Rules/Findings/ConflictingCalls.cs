using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Findings;

/// <summary>The calls with which the held request of an overlap reads a table whose rows end up wrong, and then writes it.</summary>
internal sealed record ConflictingCalls(ObservedCall Read, ObservedCall Write)
{
    /// <summary>Returns null if the finding has no such calls, or if they have no source lines.</summary>
    public static ConflictingCalls? Of(RequestFinding finding)
    {
        if (finding.Verdict.Harm != Harm.Conflict || finding.Result.First.FaultedCall is not { } held)
        {
            return null;
        }

        ObservedCall[] calls = [.. finding.Result.First.Calls.Where(call => call.Owner == held.Owner && call.Source is not null)];
        IEnumerable<ConflictingCalls> pairs =
            from table in finding.Verdict.Tables
            orderby !finding.Verdict.Columns.Any(column => column.StartsWith(table, StringComparison.Ordinal))
            from write in calls
            where write.Step >= held.Step && TableNames.IsWritten(table, write)
            let read = Array.FindLast(calls, call => !call.Writes && call.Step <= held.Step && TableNames.IsRead(table, call))
            where read is not null
            select new ConflictingCalls(read, write);
        return pairs.FirstOrDefault();
    }
}
