using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Databases;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Ownership;

// A database does not say who has changed a row. So the rows are read just before and just after each commit of a request. Between two
// commits nothing may change. Within one, each change needs a claim: a statement that reaches its table, of the right kind, and that has
// reported enough rows. SQLite also tells whether another connection has committed meanwhile, and PostgreSQL how many transactions have.
//
// Any other change has an unknown writer. It might be the request, through Dapper, or a stranger. Keeping it would falsify the next trial,
// and undoing it might destroy data. So the ledger then refuses all further work.
//
// Restoring just the tables that a request writes would still delete another client's rows in them, and would let a write through Dapper
// pass uncompared.

/// <summary>Accounts for each change of a database, and restores only what the observed calls have written. Thread-safe.</summary>
internal sealed class RowLedger
{
    private readonly object _lock = new();
    private readonly Dictionary<string, long?> _checksums;

    // The transactions that EF Core has begun, with their contexts, and the claims that they have not committed yet.
    private readonly Dictionary<DbConnection, (object Id, List<WriteClaim> Claims)> _transactions = [];
    private readonly Dictionary<object, (WriteClaim Claim, SqlStatement[] Statements)> _running = [];

    // The calls and transactions during which the rows may change or cannot be read, and their claims.
    private readonly HashSet<object> _writers = [];
    private readonly List<WriteClaim> _claims = [];

    // If they all use one connection: that one, and its Dialect.VersionOfOthers before the first of them.
    private (DbConnection Connection, string? Version)? _onlyWriter;
    private Snapshot _rows;
    private Exception? _failure;

    public RowLedger(Database database) => (Database, _rows, _checksums) = (database, database.Read(), database.ReadChecksums());

    public Database Database { get; }

    /// <summary>The rows after the latest change that it has accounted for.</summary>
    public Snapshot Rows => _rows;

    /// <summary>Whether it has accepted rows that no statement has counted, such as those of a trigger.</summary>
    public bool HasUncountedRows { get; private set; }

    /// <summary>Takes a call that is about to be sent. Returns why it could not be undone, as a clause, or null.</summary>
    public string? Begin(DatabaseCall call)
    {
        SqlStatement[] statements = [.. call.Describe().Statements];
        WriteReach reach = Database.ReachOf(statements);
        lock (_lock)
        {
            bool isBegin = call is { Id: DbContext, Transaction: null }, isCommit = call is { Id: DbContext, Transaction: not null };
            if (isBegin)
            {
                _transactions[call.Connection] = (call.Id, []);
            }

            bool isInOwnTransaction =
                _transactions.TryGetValue(call.Connection, out var transaction) && (isBegin || call.Transaction is not null);
            bool locksTable = Array.Exists(statements, LocksTable);
            if (isInOwnTransaction && isCommit)
            {
                Enter(call.Id, call);
                _claims.AddRange(transaction.Claims);
                _writers.RemoveWhere(writer => writer == transaction.Id && writer != call.Id);
                _transactions.Remove(call.Connection);
            }
            else if (isInOwnTransaction && (locksTable || !call.Dialect.ReadsPastWriters))
            {
                // The rows cannot be read again until this transaction ends.
                Enter(transaction.Id, call);
            }
            else if (!isInOwnTransaction && (locksTable || reach.Writes is not []))
            {
                // No event reports the end of another kind of transaction, so that lasts until the rows are settled.
                Enter(call.Transaction ?? call.Id, call);
            }

            if (reach.Writes is not [])
            {
                _running[call.Id] = (new WriteClaim(reach.Writes), statements);
                (isInOwnTransaction ? transaction.Claims : _claims).Add(_running[call.Id].Claim);
            }
        }

        return reach.Refusal;
    }

    /// <summary>See <see cref="CallListener.OnEnded"/>.</summary>
    public void End(object id, int? changedRows, int readRows)
    {
        lock (_lock)
        {
            if (_running.Remove(id, out var call))
            {
                call.Claim.Rows = CountOf(call.Statements, changedRows, readRows);
            }

            _transactions.Where(one => one.Value.Id == id).ToList().ForEach(one => _transactions.Remove(one.Key));
            if (_writers.Remove(id) && _writers.Count == 0)
            {
                TryAccount();
                _onlyWriter = null;
            }
        }
    }

    /// <summary>Accounts for the present rows, or throws. Call it when no request is running.</summary>
    public Snapshot Settle()
    {
        lock (_lock)
        {
            ThrowIfFailed();
            _onlyWriter = null;
            Account(Database.ReadAgain());
            _writers.Clear();
            return _rows;
        }
    }

    /// <summary>Throws if a table that is not copied has changed. Those may be large, so this is slow.</summary>
    public void CheckUncopiedTables()
    {
        lock (_lock)
        {
            if (Database.ReadChecksums().Except(_checksums).Select(static one => one.Key).FirstOrDefault() is { } table)
            {
                throw Fail(table);
            }
        }
    }

    public void Restore(Snapshot target)
    {
        lock (_lock)
        {
            ThrowIfFailed();
            _onlyWriter = null;
            Database.Restore(target, Account);
            _writers.Clear();
            _rows = target;
        }
    }

    public void ThrowIfFailed()
    {
        if (_failure is not null)
        {
            throw _failure;
        }
    }

    private static bool LocksTable(SqlStatement statement) => statement.Facts.Verb is "LOCK" or "TRUNCATE" or "ALTER" or "DROP";

    private int? CountOf(SqlStatement[] statements, int? changedRows, int readRows)
    {
        if (changedRows is null || Database.Dialect.CountsReturnedRows || !Array.Exists(statements, static one => one.Facts.HasReturning))
        {
            return changedRows >= 0 ? changedRows : null;
        }

        // EF Core reads one row of each query in a batch of writes.
        int returned = readRows - statements.Count(static one => one.Facts.Verb == "SELECT");
        return returned > 0 ? Math.Max(0, changedRows.Value) + returned : null;
    }

    private void Enter(object writer, DatabaseCall call)
    {
        bool canRead = call.Transaction is not DbTransaction || call.Dialect.ReadsPastWriters;
        if (_writers.Count == 0 && canRead)
        {
            string? version = call.Dialect.VersionOfOthers(call.Connection);
            _onlyWriter = null;
            TryAccount();
            _onlyWriter = (call.Connection, version);
        }

        _onlyWriter = _onlyWriter?.Connection == call.Connection ? _onlyWriter : null;
        _writers.Add(writer);
    }

    // It runs within a call of the application, which must not notice it.
    private void TryAccount()
    {
        try
        {
            ThrowIfFailed();
            Account(Database.ReadAgain());
        }
        catch (Exception failure) when (failure is DatabaseException or InconclusiveException)
        {
            // After a failed read the claims remain, and the next read accounts for them.
        }
    }

    private void Account(Snapshot present)
    {
        List<Snapshot.Difference> differences = present.DifferencesFrom(_rows);
        bool hasOtherWriter = _onlyWriter is (var connection, { } before)
            && Database.Dialect.VersionOfOthers(connection) is { } after && after != before;
        Table? unexplained = WriteClaim.FindExcess(differences, _claims, Database.Dialect);
        unexplained ??= hasOtherWriter ? differences.FirstOrDefault()?.Table : null;
        if (unexplained is { } table)
        {
            throw Fail(table.Layout.Name is "" ? table.Sql : table.Layout.Name);
        }

        HasUncountedRows |= differences.Exists(one => !_claims.TrueForAll(claim => claim.Counts(one.Table.Layout.Sql)));
        _claims.Clear();
        _rows = present;
    }

    private Exception Fail(string table) => _failure ??= new InconclusiveException(
        $"Rows of {table} have changed without an observed write. Only EF Core is observed, so the writer may be the request itself, "
        + "with Dapper or ADO.NET, or else a library or another client. Nothing has been restored since, so rows of a trial may remain. "
        + "Give this test a database that nothing else writes, or check the route with simgraph test --faults.");
}
