using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>
/// Compares and restores the rows of all databases that a test process uses. The saved rows are called the mark. Its methods block a thread
/// of that process.
/// </summary>
internal sealed class CommittedRows
{
    private const string LockRemedy = "End each transaction before the next request, also after an error.";
    private const string AccessRemedy = "Give the test a database that its administrator can read and write directly.";

    private readonly List<IMarkedDatabase> _databases = [];
    private readonly RowGaps _gaps = new();
    private readonly SqliteLibraries _sqlite;
    private readonly CallWatch _calls;
    private readonly UsedDatabases _used;
    private readonly string _program;
    private RowBudget _budget;
    private bool _lacksDatabase, _hasCompared, _hasRestored, _dropsCreatedTables, _isPreparing, _hasOuterMark;
    private Action[] _restoreSessions = [];

    public CommittedRows(HostedProcess process, CallWatch calls, Func<Machine, IReadOnlyDictionary<string, string>> variablesOf)
    {
        _calls = calls;
        _program = process.Command.Program;
        _used = new UsedDatabases(process, calls, variablesOf, _gaps);
        _budget = new RowBudget(_gaps);
        _sqlite = process.Assemblies.Sqlite;
        _sqlite.Completed = _used.OnSqliteStatement;
    }

    public IReadOnlyList<CoverageGap> Gaps => _gaps.All;

    /// <summary>Returns the actions that restore the sessions in memory. They are restored with the rows, but not compared.</summary>
    public Func<Action[]> SaveSessions { get; set; } = static () => [];

    /// <summary>Grows if the process opens another database. A cache does not count, because it is marked only at its first use.</summary>
    public int Databases => _databases.Count(static database => !database.MayBeCache) + _calls.Memory.Stores.Count;

    /// <summary>Remembers the current rows. A database that the process opens later is marked before its first statement.</summary>
    public void Mark()
    {
        BeginMark();
        Watch();
    }

    /// <summary>Sets the current mark aside, so that further marks can be used. Those must be restored before it returns.</summary>
    /// <returns>Closes the further marks, and returns to this one.</returns>
    public Action SetMarkAside()
    {
        (IMarkedDatabase[] outer, Action[] sessions, Action resume) = ([.. _databases], _restoreSessions, _used.Suspend());
        bool hadOuterMark = _hasOuterMark;
        _databases.Clear();
        _hasOuterMark = true;
        return () =>
        {
            Close();
            (_hasOuterMark, _dropsCreatedTables, _restoreSessions) = (hadOuterMark, false, sessions);
            _databases.AddRange(outer);
            resume();
            Watch();
        };
    }

    /// <summary>Sets up a database that is not yet marked. The calls are not observed, and their rows become part of the mark.</summary>
    public void Prepare(Action setUp)
    {
        int owner = _calls.Owner.Value;
        (_calls.Owner.Value, _isPreparing) = (CallWatch.Unobserved, true);
        try
        {
            setUp();
        }
        finally
        {
            (_calls.Owner.Value, _isPreparing) = (owner, false);
        }

        _calls.OpeningDatabase?.Invoke();
    }

    /// <summary>Makes the current rows the mark.</summary>
    public void MarkAgain()
    {
        BeginMark();
        foreach (IMarkedDatabase database in _databases.ToArray())
        {
            _databases.Remove(database);
            Add(database);
        }
    }

    /// <summary>
    /// Commits copies of a row, in which one column of each unique index is fresh. Returns false, and changes nothing, if the row does not
    /// exist or the database refuses.
    /// </summary>
    public bool CopyRow(string table, string key, int count) => TryEdit(table, editor => editor.Copy(key, count));

    /// <summary>Commits an update of one value. It fails like <see cref="CopyRow"/>.</summary>
    public bool SetValue(string table, string key, string column, string value) => TryEdit(table, editor => editor.Set(key, column, value));

    /// <summary>Returns the remaining times to live of the keys that have been written since the mark.</summary>
    public IReadOnlyList<TimeSpan> Lifetimes()
    {
        try
        {
            return [.. _databases.ToArray().SelectMany(static database => database.ReadLifetimes())];
        }
        catch (DatabaseException)
        {
            // The next comparison fails too, and reports the gap.
            return [];
        }
    }

    /// <summary>Returns the changes since <see cref="Mark"/>. If they are unknown, one of the <see cref="Gaps"/> says why.</summary>
    public IReadOnlyList<RowChange> Changes()
    {
        foreach (string server in _used.UnmarkedServers())
        {
            _lacksDatabase = true;
            _gaps.Add(
                GapKind.Unreadable,
                $"The rows on {server} could not be compared: the database of the application's session was not found.",
                "Connect directly to a database of the application, and not to a template or a proxy.");
        }

        List<RowChange> changes = [];
        if (_lacksDatabase || !_databases.TrueForAll(database => TryRead(database, changes)) || !_budget.TryKeep(changes))
        {
            return [new RowChange(string.Empty, string.Empty) { Kind = RowChangeKind.Unknown }];
        }

        _hasCompared = true;
        return Caller.Unsimulated(() => EnumColumns.AddNames(_calls.PrivateTables.RemoveFrom(changes), _program));
    }

    /// <summary>Like <see cref="Changes"/>, for a caller that does not keep them until the end of the run.</summary>
    public IReadOnlyList<RowChange> Peek()
    {
        RenewBudget();
        return Changes();
    }

    /// <summary>Lets the changes so far no longer count toward the limit of a run.</summary>
    public void RenewBudget() => _budget = new RowBudget(_gaps);

    /// <summary>Undoes the changes since <see cref="Mark"/>. Returns false if that fails, for example because of a leaked lock.</summary>
    public bool Restore() => Restore(out _);

    /// <summary>
    /// From now on, restoring drops the tables that a request has created, instead of emptying them. This suits a request that fails
    /// if they exist. Returns whether it has dropped any.
    /// </summary>
    public bool DropCreatedTables()
    {
        _dropsCreatedTables = true;
        _dropsCreatedTables = Restore(out bool hasDropped) && hasDropped;
        return _dropsCreatedTables;
    }

    /// <summary>Closes the connections, which would prevent the test from dropping its database.</summary>
    public void Close()
    {
        _calls.OpeningDatabase = null;
        _calls.Sending = null;
        _databases.ForEach(static database => database.Close());
        _databases.Clear();
        _used.Forget();
    }

    private void BeginMark()
    {
        _restoreSessions = SaveSessions();

        // The outer mark still needs the earlier writes. They only make the inner one compare more rows.
        if (!_hasOuterMark)
        {
            _sqlite.Writes.Restart(_sqlite);
        }
    }

    private void Watch()
    {
        _calls.OpeningDatabase = MarkNew;
        _calls.Sending = call => _databases.ForEach(database => database.OnSending(call));
        MarkNew();
    }

    private void MarkNew()
    {
        if (!_isPreparing)
        {
            _used.MarkNew(Add);
        }
    }

    /// <summary>Returns false if the database does not exist.</summary>
    private bool Add(IMarkedDatabase database)
    {
        try
        {
            if (!database.Mark())
            {
                database.Close();
                return false;
            }

            _databases.Add(database);
        }
        catch (DatabaseException failure)
        {
            Report(database.IsOptional ? GapKind.NotCompared : GapKind.Unreadable, database, "compared", failure);
            _lacksDatabase |= !database.IsOptional;
            database.Close();
        }

        return true;
    }

    private bool TryEdit(string table, Predicate<RowEditor> edit)
    {
        try
        {
            return Array.Exists([.. _databases], database => database.EditorOf(table) is { } editor && edit(editor));
        }
        catch (DatabaseException)
        {
            return false;
        }
    }

    private bool TryRead(IMarkedDatabase database, List<RowChange> changes)
    {
        try
        {
            changes.AddRange(database.ReadChanges());
            return true;
        }
        catch (DatabaseException failure)
        {
            Report(_hasCompared || failure.IsLocked ? GapKind.NotCompared : GapKind.Unreadable, database, "compared", failure);
            return false;
        }
    }

    private bool Restore(out bool hasDropped)
    {
        hasDropped = false;
        Array.ForEach(_restoreSessions, static restore => restore());
        foreach (IMarkedDatabase database in _databases.ToArray())
        {
            try
            {
                database.Restore();
                hasDropped |= _dropsCreatedTables && database.DropCreatedTables();
            }
            catch (DatabaseException failure) when (failure.IsLocked && _hasRestored)
            {
                // One trial has leaked a lock. The remaining trials get a new run.
                return false;
            }
            catch (DatabaseException failure)
            {
                Report(GapKind.NotTried, database, "restored", failure);
                return false;
            }
        }

        _hasRestored = true;
        return true;
    }

    private void Report(GapKind kind, IMarkedDatabase database, string purpose, DatabaseException failure) => _gaps.Add(
        kind,
        $"The rows of the database {database.Name} could not be {purpose}: {failure.Message}.",
        failure.Remedy ?? (failure.IsLocked ? LockRemedy : AccessRemedy));
}
