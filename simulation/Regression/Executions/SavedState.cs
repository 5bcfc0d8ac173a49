using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Databases;

namespace SimGraph.Regression.Executions;

/// <summary>The rows of a request's databases at one moment, and the sessions in the memory of its host.</summary>
/// <param name="saveSessions">Returns an action that restores the current sessions; null if the host keeps none.</param>
internal sealed class SavedState(Func<Action?> saveSessions)
{
    private readonly List<(string Key, Database Database, Snapshot Rows)> _saved = [];
    private readonly Action? _restoreSessions = saveSessions();

    /// <summary>See <see cref="DatabaseCall.Database"/>.</summary>
    public string[] Databases => [.. _saved.Select(static one => one.Key)];

    public bool Covers(DatabaseCall call) => _saved.Exists(one => one.Key == call.Database && one.Database.Address == call.Address);

    public void Add(string key, Database database) => _saved.Add((key, database, database.Read()));

    /// <summary>Returns the current state of the same databases.</summary>
    public SavedState SaveAgain()
    {
        var current = new SavedState(saveSessions);
        _saved.ForEach(one => current.Add(one.Key, one.Database));
        return current;
    }

    public bool HasRowsOf(SavedState other) => Databases.SequenceEqual(other.Databases)
        && _saved.Zip(other._saved).All(static pair => pair.First.Rows.DifferencesFrom(pair.Second.Rows) is []);

    /// <summary>Tries all databases, even if one fails.</summary>
    public void Restore()
    {
        _restoreSessions?.Invoke();
        DatabaseException? failure = null;
        foreach ((_, Database database, Snapshot rows) in _saved)
        {
            try
            {
                database.Restore(rows);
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

    /// <summary>Omits the tables that EF Core does not use. A library such as a job scheduler may write those at any time.</summary>
    public List<RowChange> ReadChanges(IReadOnlyList<ObservedCall> calls, RowGaps gaps)
    {
        ILookup<bool, RowChange> isCompared = (
            from one in _saved
            from row in one.Database.ChangesSince(one.Rows)
            select (Row: row, IsUsed: one.Database.IsInModel(row.Table) || calls.Any(call => TableNames.IsWritten(row.Table, call))))
            .ToLookup(static one => one.IsUsed, static one => one.Row);
        foreach (RowChange row in isCompared[false])
        {
            gaps.AddTable(row.Table, "EF Core neither maps nor writes it");
        }

        return [.. isCompared[true]];
    }

    /// <summary>Returns null if its server cannot tell.</summary>
    public bool? WaitsForLock(ActorCall call) =>
        call.Session is { } session ? _saved.Find(one => one.Key == call.Call.Database).Database?.WaitsForLock(session) : null;
}
