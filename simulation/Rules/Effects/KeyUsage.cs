using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Effects;

// A request rewrites a key if it reads it and stores a new value, and a second copy changes it again. Keys without a time to live are data
// if the request uses no other database or service, only appends to their list or stream, or rewrites or increments them. The exceptions
// are a copy of a changed row's value, which is a cache, and a counter that grows by one with another write, which is a version. Keys that
// expire are data if they live for seven minutes or more, and the request rewrites them and changes nothing that lives longer.

/// <summary>What one request without a fault shows about the keys of a pattern that it changes.</summary>
/// <param name="pattern">The pattern.</param>
/// <param name="once">The request alone.</param>
/// <param name="twice">A second copy after it; null if there was none.</param>
internal sealed class KeyUsage(string pattern, RequestOutcome once, RequestOutcome? twice)
{
    private readonly DataAccessKind[] _accesses =
    [
        .. from call in once.Calls
           where call is { Owner: not CallOwners.Background, Protocol.Role: ServerRole.Cache }
           from access in call.Accesses
           where access.Name == pattern
           select access.Kind,
    ];

    public KeyLife Life => RowsIn(once).Min(static row => row.Life!.Value);

    /// <summary>Whether the request only counts up, in one atomic step.</summary>
    public bool IsCounter => Only(DataAccessKind.Increment) && GrowsByOne;

    /// <summary>Whether the keys are the only place of their values, as far as this request shows.</summary>
    public bool HoldsData
    {
        get
        {
            if (Life != KeyLife.Permanent)
            {
                return Life != KeyLife.Brief && IsRewritten;
            }

            if (!HasOtherSource || (Only(DataAccessKind.Append) && ChangesAgain))
            {
                return true;
            }

            // A number that grows by one with each write is often the version of cached entries.
            bool mayBeVersion = GrowsByOne && WritesElsewhere(once);
            bool mirrorsRow = RepeatsRowValue(once) && (twice is null || RepeatsRowValue(twice));
            return (IsRewritten || Only(DataAccessKind.Increment)) && !mayBeVersion && !mirrorsRow;
        }
    }

    private bool HasOtherSource => WritesElsewhere(once) || once.Calls
        .Where(call => call.Owner != CallOwners.Background || !once.Polls.Contains(call.Name))
        .Any(static call => call.Protocol.Role is ServerRole.Database or ServerRole.Service);

    // A cache is read and then written too, but only until it has the entry.
    private bool IsRewritten => _accesses is [DataAccessKind.Read, ..] && _accesses.Contains(DataAccessKind.Replace) && ChangesAgain;

    private bool ChangesAgain => twice is not null && Statuses.IsSuccess(twice.Status)
        ? !StateOf(once).SequenceEqual(StateOf(twice))
        : Only(DataAccessKind.Append) || RowsIn(once).Any(static row => row.Kind == RowChangeKind.Updated);

    private bool GrowsByOne =>
        CellsOf(RowsIn(once)).ToArray() is [var cell] && Values.NumberOf(cell.New) - Values.NumberOf(cell.Old ?? "0") == 1;

    public static bool WritesElsewhere(RequestOutcome outcome) =>
        outcome.Effects is not [] || outcome.Rows.Any(static row => row.Life is null);

    /// <summary>Returns the changed values, without the names of keys.</summary>
    public static IEnumerable<Cell> CellsOf(IEnumerable<RowChange> rows) =>
        from row in rows
        from column in row.Columns
        where row.Life is null || column.Name != row.KeyName
        from cell in Documents.Compare(column.Name, column.Old, column.New)
        select cell;

    private bool Only(DataAccessKind kind) =>
        _accesses.Where(static one => one != DataAccessKind.Read).Distinct().ToArray() is [var only] && only == kind;

    private IEnumerable<RowChange> RowsIn(RequestOutcome outcome) =>
        outcome.Rows.Where(row => row.Life is not null && row.Table == pattern);

    // A second copy may fill another entry, which says nothing about the first. A new time or token is no new state either.
    private IEnumerable<string?> StateOf(RequestOutcome outcome) =>
        CellsOf(RowsIn(outcome).Where(IsChangedByFirst)).Select(static cell => Masks.Apply(Mask.Tokens, cell.New));

    private bool IsChangedByFirst(RowChange row) => RowsIn(once).Any(first => first.Key == row.Key);

    private bool RepeatsRowValue(RequestOutcome outcome)
    {
        return ValuesOf(RowsIn(outcome)).Intersect(ValuesOf(outcome.Rows.Where(static row => row.Life is null))).Any();

        // A database prints 9.50 where JSON has 9.5.
        static IEnumerable<object> ValuesOf(IEnumerable<RowChange> rows) =>
            CellsOf(rows).Select(static cell => (object?)Values.NumberOf(cell.New) ?? cell.New).OfType<object>();
    }
}
