// A snapshot is a copy of all rows in this process. Restoring deletes the surplus rows and then inserts the missing ones, with triggers
// and foreign keys suspended, so that neither the order of rows nor unique values matter.
//
// Three checks protect the user's data. A table that is known not to be restorable is neither copied nor written. Each restoration reads
// all rows again before it commits. The first one, which removes what the test itself has written, also tries the way back in its
// transaction. RowLedger decides whether a restoration may happen at all.

using System.Data;
using System.Data.Common;
using System.Transactions;
using Microsoft.EntityFrameworkCore;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>Copies, compares and restores the committed rows of a real database. It throws <see cref="DatabaseException"/>.</summary>
internal sealed class Database : IDisposable
{
    private readonly Dialect _dialect;
    private readonly SqlSession _session;
    private readonly bool _ownsConnection;
    private readonly RowGaps _gaps;
    private readonly Dictionary<string, string> _tooLarge = [];
    private Catalog _catalog = new([], []);
    private string? _version;
    private bool _hasRestored;

    private Database(Dialect dialect, DbConnection connection, bool ownsConnection, RowGaps gaps) =>
        (_dialect, _session, _ownsConnection, _gaps) = (dialect, new SqlSession(connection, dialect.CommandSeconds), ownsConnection, gaps);

    /// <summary>See <see cref="Dialect.AddressOf"/>.</summary>
    public required string Address { get; init; }

    /// <summary>The path of its file; null if it has none.</summary>
    public string? FilePath { get; private set; }

    public Dialect Dialect => _dialect;

    private IEnumerable<Table> Copied => _catalog.Tables.Where(static table => table.Refusal is null);

    /// <summary>It keeps neither the context nor its connection, unless only that connection reaches the database.</summary>
    public static Database Open(DbContext? context, DbConnection ofApplication, RowGaps gaps)
    {
        var dialect = Dialect.Of(ofApplication);
        Database? database = null;
        try
        {
            using var outsideOfRequest = new TransactionScope(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
            DbConnection connection = dialect.CreateConnection(ofApplication);
            database = new Database(dialect, connection, connection != ofApplication, gaps) { Address = dialect.AddressOf(ofApplication) };
            database.Connect();
            dialect.InTransaction(database._session, writes: false, () => database.RefreshCatalog(context));
            return database;
        }
        catch (Exception error)
        {
            database?.Dispose();
            throw dialect.Translate(error);
        }
    }

    /// <summary>Copies all tables that can be restored. It refuses those that are too large from now on.</summary>
    public Snapshot Read() => InTransaction(writes: false, () =>
    {
        List<(Table, List<object?[]>)> copies = [];
        long bytes = 0;
        foreach (Table table in Copied.ToArray())
        {
            long before = bytes;
            List<object?[]> rows = [.. _session.Scan(_dialect.Select(table) + _dialect.Limit(RowBudget.CopiedRowsMax + 1))
                .TakeWhile(row => (bytes += SizeOf(row)) <= RowBudget.AnswerBytesMax).Take(RowBudget.CopiedRowsMax + 1)];
            table.Refusal = rows.Count > RowBudget.CopiedRowsMax ? $"it has more than {RowBudget.CopiedRowsMax} rows"
                : bytes > RowBudget.AnswerBytesMax ? $"the rows have more than {RowBudget.AnswerBytesMax >> 20} MiB" : null;
            if (table.Refusal is null)
            {
                copies.Add((table, rows));
            }
            else
            {
                (_tooLarge[table.Sql], bytes) = (table.Refusal, before);
            }
        }

        return new Snapshot(copies);
    });

    /// <summary>Has no bound, because rows that a trial has added must not prevent their own removal.</summary>
    public Snapshot ReadAgain() => InTransaction(writes: false, ReadRows);

    public List<RowChange> ChangesSince(Snapshot snapshot) => ReadAgain().ChangesSince(snapshot);

    /// <summary>Returns a checksum of each table that is not copied; null for one that cannot be read.</summary>
    public Dictionary<string, long?> ReadChecksums() =>
        _catalog.Tables.FindAll(static table => table.Refusal is not null).ToDictionary(static table => table.Sql, ChecksumOf);

    public WriteReach ReachOf(IEnumerable<SqlStatement> statements)
    {
        var reach = new WriteReach(_catalog);
        statements.ToList().ForEach(reach.Add);
        return reach;
    }

    /// <summary>Makes the rows equal to an earlier or later snapshot, or else changes nothing. Sequences continue.</summary>
    /// <param name="snapshot">The wanted rows.</param>
    /// <param name="approve">Receives the present rows within the transaction. It may throw.</param>
    public void Restore(Snapshot snapshot, Action<Snapshot>? approve = null) => _hasRestored = InTransaction(writes: true, () =>
    {
        Snapshot present = ReadRows();
        approve?.Invoke(present);
        Snapshot restored = Move(present, snapshot);
        if (!_hasRestored)
        {
            Move(Move(restored, present), snapshot);
        }

        return true;
    });

    /// <summary>Whether a session of <see cref="Dialect.SessionOf"/> waits for a lock now; null if the server cannot tell.</summary>
    public bool? WaitsForLock(object session) => Use(() => session is int id ? _dialect.WaitsForLock(_session, id) : null);

    /// <summary>Closes its own connection until the next use, so that the test can delete the database and create it again.</summary>
    public void Disconnect()
    {
        lock (_session)
        {
            (_ownsConnection ? _session.Connection : null)?.Close();
        }
    }

    public void Dispose()
    {
        lock (_session)
        {
            (_ownsConnection ? _session.Connection : null)?.Dispose();
        }
    }

    private static long SizeOf(object?[] row) =>
        row.Sum(static value => (long?)(value as string)?.Length ?? (value as byte[])?.Length ?? sizeof(long));

    private void Connect()
    {
        if (!_ownsConnection || _session.Connection.State != ConnectionState.Closed)
        {
            return;
        }

        // Opening would create the file again.
        if (FilePath is not null && !File.Exists(FilePath))
        {
            throw new DatabaseException($"{FilePath} has been deleted");
        }

        using var outsideOfTest = new TransactionScope(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
        _session.Connection.Open();
        FilePath = _dialect.FileOf(_session.Connection);
    }

    private Snapshot Move(Snapshot present, Snapshot target)
    {
        if (present.DifferencesFrom(target) is not [_, ..] differences)
        {
            return present;
        }

        var suspensions = _catalog.Suspensions.FindAll(one => differences.Exists(difference => difference.Table.Sql == one.Table));
        Execute([
            .. suspensions.Select(static one => one.Suspend).OfType<string>().Distinct(),
            .. _dialect.Undo(differences),
            .. suspensions.Select(static one => one.Resume).OfType<string>().Distinct(),
        ]);
        Snapshot result = ReadRows();
        return result.DifferencesFrom(target) is not [var wrong, ..] ? result
            : throw Catalog.Refusal(wrong.Table.Sql, "its rows differed from their copy afterwards, so the attempt was rolled back");
    }

    private Snapshot ReadRows() => new([.. Copied.Zip(Execute(Copied.Select(_dialect.Select)))]);

    private long? ChecksumOf(Table table)
    {
        try
        {
            return InTransaction(writes: false, () => _session.Scan(_dialect.Select(table)).Sum(row => (long)table.GetHashCode(row)));
        }
        catch (DatabaseException failure) when (!failure.IsLocked)
        {
            return null;
        }
    }

    private List<List<object?[]>> Execute(IEnumerable<string> statements) =>
        [.. statements.Chunk(_dialect.BatchSize).SelectMany(batch => _session.Execute(string.Join(";\n", batch)))];

    private T InTransaction<T>(bool writes, Func<T> work) => Use(() => _dialect.InTransaction(_session, writes, () =>
    {
        RefreshCatalog(context: null);
        return work();
    }));

    private Catalog RefreshCatalog(DbContext? context)
    {
        string version = _dialect.Prologue is { } sql ? string.Join(' ', _session.Query(sql).SelectMany(static row => row)) : string.Empty;
        (_catalog, _version) = (version == _version ? _catalog : _dialect.ReadCatalog(_session, context, _gaps), version);
        _catalog.Tables.ForEach(table => table.Refusal ??= _tooLarge.GetValueOrDefault(table.Sql));
        return _catalog;
    }

    private T Use<T>(Func<T> work)
    {
        lock (_session)
        {
            try
            {
                Connect();
                return work();
            }
            catch (Exception error) when (error is not (DatabaseException or InconclusiveException))
            {
                throw _dialect.Translate(error);
            }
        }
    }
}
