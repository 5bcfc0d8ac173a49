using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Substitution;

// The run of an ordinary test records no calls, so the order in which the server has executed the statements is unknown. It is therefore
// enough that two sessions are open at the same time.
/// <summary>Finds a table on which the locks of a transaction might have made another session wait with SQL Server.</summary>
internal sealed class SessionOverlaps
{
    private readonly List<Use> _open = [];
    private readonly List<string> _written = [];

    /// <summary>The first table that one session reads and another writes, at least one of them in a transaction.</summary>
    public string? ContendedTable { get; private set; }

    public IReadOnlyList<string> WrittenTables => _written;

    public void OnSent(object session, string sql, bool isInTransaction)
    {
        var call = new ObservedCall(sql, sql);
        Use[] uses =
        [
            .. TableNames.ReadBy(call).Select(table => new Use(session, table, Writes: false, isInTransaction)),
            .. TableNames.WrittenBy(call).Select(table => new Use(session, table, Writes: true, isInTransaction)),
        ];
        foreach (Use use in uses.Where(one => !_open.Contains(one)))
        {
            ContendedTable ??= _open.Find(use.ConflictsWith)?.Table;
            _open.Add(use);
            if (use.Writes && !_written.Contains(use.Table))
            {
                _written.Add(use.Table);
            }
        }
    }

    public void OnEnded(object session) => _open.RemoveAll(use => use.Session.Equals(session));

    private sealed record Use(object Session, string Table, bool Writes, bool IsInTransaction)
    {
        public bool ConflictsWith(Use other)
        {
            bool sharesTable = !Session.Equals(other.Session) && Table == other.Table;
            bool holdsLocks = IsInTransaction || other.IsInTransaction;
            return sharesTable && holdsLocks && Writes != other.Writes;
        }
    }
}
