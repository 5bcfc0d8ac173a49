using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Outcomes;

/// <summary>The keys that a query writes are no change of data: it fills a cache, renews a session, or counts against a limit.</summary>
internal static class CacheFills
{
    /// <param name="outcome">An outcome with all calls since its rows were restored.</param>
    /// <param name="isQuery">Whether one of the <see cref="CallOwners"/> works for a query.</param>
    public static RequestOutcome Remove(RequestOutcome outcome, Func<int, bool> isQuery)
    {
        ILookup<string, int> writers = (
            from call in outcome.Calls
            from access in call.Accesses
            where access.Kind != DataAccessKind.Read
            select (access.Name, call.Owner)).Distinct().ToLookup(static write => write.Name, static write => write.Owner);
        return outcome with { Rows = [.. outcome.Rows.Where(row => !IsFill(row))] };

        bool IsFill(RowChange row) => row.Life is not null && writers[row.Table].DefaultIfEmpty(CallOwners.Request).All(isQuery);
    }
}
