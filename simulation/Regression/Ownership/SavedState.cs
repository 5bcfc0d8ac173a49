using SimGraph.Regression.Calls;
using SimGraph.Regression.Databases;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Ownership;

/// <summary>The rows of a request's databases at one moment, and the sessions in the memory of its host.</summary>
internal sealed class SavedState
{
    private readonly Func<Action?> _saveSessions;
    private readonly Action? _restoreSessions;

    // It is replaced as a whole, because parallel calls of a request read it.
    private Part[] _parts;

    /// <param name="saveSessions">Returns an action that restores the current sessions; null if the host keeps none.</param>
    public SavedState(Func<Action?> saveSessions)
        : this(saveSessions, saveSessions(), [])
    {
    }

    private SavedState(Func<Action?> saveSessions, Action? restoreSessions, IEnumerable<Part> parts) =>
        (_saveSessions, _restoreSessions, _parts) = (saveSessions, restoreSessions, [.. parts]);

    /// <summary>See <see cref="DatabaseCall.Database"/>.</summary>
    public string[] Databases => [.. _parts.Select(static one => one.Key)];

    public IEnumerable<RowLedger> Ledgers => _parts.Select(static one => one.Ledger);

    /// <summary>
    /// Returns the current states of the same databases. Their new ledgers start empty, so earlier writes no longer count.
    /// </summary>
    public static SavedState[] SaveAgain(SavedState[] states)
    {
        Dictionary<string, RowLedger> ledgers = states.SelectMany(static state => state._parts).DistinctBy(static one => one.Key)
            .ToDictionary(static one => one.Key, static one => new RowLedger(one.Ledger.Database));
        return Array.ConvertAll(states, state => state.With(one => new Part(one.Key, ledgers[one.Key], ledgers[one.Key].Rows)));
    }

    public bool Covers(DatabaseCall call) => LedgerOf(call) is not null;

    public Database? DatabaseOf(DatabaseCall call) => LedgerOf(call)?.Database;

    public void Add(string key, Database database)
    {
        var ledger = new RowLedger(database);
        _parts = [.. _parts, new Part(key, ledger, ledger.Rows)];
    }

    /// <summary>Takes a call that is about to be sent. Returns why it could not be undone, or null.</summary>
    public string? Begin(DatabaseCall call) =>
        LedgerOf(call)?.Begin(call) is { } cause ? $"The writes of the request cannot be undone: {cause}." : null;

    /// <summary>See <see cref="CallListener.OnEnded"/>.</summary>
    public void End(object id, int? changedRows, int readRows) => Array.ForEach(_parts, one => one.Ledger.End(id, changedRows, readRows));

    /// <summary>Returns why a request must not make this write; null if a ledger accounts for it.</summary>
    public string? RefusalOf(DriverWrite write) => write.IsFile && Ledgers.Any(one => one.Database.FilePath == write.Database) ? null
        : $"The request writes to {write.Database} outside EF Core, as with Dapper or ADO.NET. "
            + "Such writes can be neither tried nor undone. Check the route with simgraph test --faults.";

    /// <summary>Returns the state to which the observed calls have led.</summary>
    public SavedState Advance() => With(static one => one with { Rows = one.Ledger.Settle() });

    /// <summary>Returns this state without some changes, which are given latest first, and with the sessions of an earlier one.</summary>
    public SavedState Rewind(SavedState earlier, IEnumerable<(string Database, Snapshot.Difference Rows)> changes) => new(
        _saveSessions,
        earlier._restoreSessions,
        from part in _parts
        let own = changes.Where(change => change.Database == part.Key)
        select part with { Rows = own.Aggregate(part.Rows, static (rows, change) => rows.Without(change.Rows)) });

    /// <param name="earlier">A state of the same databases.</param>
    public List<(string Database, Snapshot.Difference Rows)> DifferencesFrom(SavedState earlier) =>
    [
        .. from pair in _parts.Zip(earlier._parts)
           from difference in pair.First.Rows.DifferencesFrom(pair.Second.Rows)
           select (pair.First.Key, difference),
    ];

    public bool HasRowsOf(SavedState other) => Databases.SequenceEqual(other.Databases) && DifferencesFrom(other) is [];

    /// <summary>Tries all databases, even if one fails. It restores nothing if one of them is known to have another writer.</summary>
    public void Restore()
    {
        Array.ForEach(_parts, static one => one.Ledger.ThrowIfFailed());
        _restoreSessions?.Invoke();
        DatabaseException? failure = null;
        foreach ((_, RowLedger ledger, Snapshot rows) in _parts)
        {
            try
            {
                ledger.Restore(rows);
            }
            catch (DatabaseException exception)
            {
                failure ??= exception;
            }
        }

        if (failure is not null)
        {
            throw failure;
        }
    }

    public List<RowChange> ReadChanges() => [.. _parts.SelectMany(static one => one.Ledger.Settle().ChangesSince(one.Rows))];

    private RowLedger? LedgerOf(DatabaseCall call) =>
        Array.Find(_parts, one => one.Key == call.Database && one.Ledger.Database.Address == call.Address)?.Ledger;

    private SavedState With(Func<Part, Part> current) => new(_saveSessions, _saveSessions(), _parts.Select(current));

    private sealed record Part(string Key, RowLedger Ledger, Snapshot Rows);
}
