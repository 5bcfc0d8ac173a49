using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Outcomes;

/// <summary>
/// The tables that only <see cref="Bookkeeping"/> has written in a run, such as a log or the list of a scheduler's servers. Their rows
/// depend on the time and on each error, and are no effect of a request.
/// </summary>
internal sealed class PrivateTables
{
    private readonly SortedSet<string> _ofBookkeeping = new(StringComparer.Ordinal), _ofApplication = new(StringComparer.Ordinal);

    /// <summary>Remembers the tables that a call writes, and returns the call.</summary>
    public ObservedCall Note(ObservedCall call)
    {
        // The test's earlier requests do not count, because they have ended before the rows were saved for comparison.
        if (call is { Protocol.IsSql: true, Owner: < CallOwners.FirstListed })
        {
            (Bookkeeping.Includes(call) ? _ofBookkeeping : _ofApplication).UnionWith(TableNames.FullNamesWrittenBy(call));
        }

        return call;
    }

    public List<RowChange> RemoveFrom(List<RowChange> rows) => rows.FindAll(row => !IsPrivate(row.Table));

    private bool IsPrivate(string table) =>
        _ofBookkeeping.Any(name => TableNames.IsFullNameOf(name, table)) && !_ofApplication.Any(name => TableNames.Matches(name, table));
}
