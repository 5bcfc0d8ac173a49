using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Planning;

// Two calls commute unless one writes what the other uses. A call that does not show what it uses is taken to use all data of its server,
// which may add orders but loses none.
/// <summary>The tables or keys that a call reads and writes.</summary>
internal sealed class Footprint
{
    private const string WholeServer = "";

    private readonly string[] _read;
    private readonly string[] _written;

    private Footprint(ObservedCall call, IEnumerable<string> read, IEnumerable<string> written) =>
        (Call, _read, _written) = (call, [.. read.Distinct()], [.. written.Distinct()]);

    public ObservedCall Call { get; }

    /// <summary>Returns the footprints of one actor's calls, in their order.</summary>
    public static Footprint[] Of(RequestOutcome outcome, Func<ObservedCall, bool> isOfActor)
    {
        // A trigger or a cascade has changed a table that no statement names.
        bool hasHiddenWrites = outcome.Rows.DistinctBy(static row => row.Table)
            .Any(row => !outcome.Calls.Any(call => TableNames.IsWritten(row.Table, call)));
        List<Footprint> all = [];
        foreach (ObservedCall call in outcome.Calls.Where(isOfActor))
        {
            string[] read = [.. TableNames.ReadBy(call)], written = [.. TableNames.WrittenBy(call)];
            if (call.IsInTransaction && call.Statements.Any(Transactions.IsBoundary))
            {
                // The end of a transaction publishes its writes, and releases its locks.
                int begin = all.FindLastIndex(earlier => earlier.Call.Server == call.Server && !earlier.Call.IsInTransaction);
                IEnumerable<Footprint> inside = all.Skip(begin).Where(earlier => earlier.Call.Server == call.Server);
                all.Add(new Footprint(call, read, written.Concat(inside.SelectMany(static earlier => earlier._written))));
            }
            else if (IsOpaque(call, namesTables: read.Length + written.Length > 0) || (hasHiddenWrites && call.Writes))
            {
                all.Add(new Footprint(call, [WholeServer], call.Writes || call.Protocol.IsSql ? [WholeServer] : []));
            }
            else
            {
                all.Add(new Footprint(call, read, call.Statements.Any(LocksWhatItReads) ? [.. written, .. read] : written));
            }
        }

        return [.. all];
    }

    public bool ConflictsWith(IEnumerable<Footprint> others) => others.Where(other => other.Call.Server == Call.Server)
        .Any(other => Meet(_written, other._written) || Meet(_written, other._read) || Meet(_read, other._written));

    // A snapshot fixes what all later queries of its transaction see, and a foreign key lets a deletion collide with other tables.
    private static bool IsOpaque(ObservedCall call, bool namesTables) => !namesTables
        || call.Statements.Any(static sql => sql.Facts is { Deletes: true } or { Isolation: "SERIALIZABLE" or "REPEATABLE READ" });

    private static bool LocksWhatItReads(SqlStatement sql) => sql.Facts.HasFor;

    private static bool Meet(string[] first, string[] second) =>
        first.Any(one => second.Any(other => one == WholeServer || other == WholeServer || TableNames.Matches(one, other)));
}
