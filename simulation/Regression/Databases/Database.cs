// A snapshot is a copy of all rows in this process. Restoring deletes the surplus rows and then inserts the missing ones, with triggers
// and foreign keys suspended, so that neither the order of rows nor unique values matter.
//
// Three checks protect the user's data. The catalog refuses tables that are known not to be restorable. Each restoration reads all rows
// again before it commits. The first one, which removes what the test itself has written, also tries the way back in its transaction.

using System.Data;
using System.Data.Common;
using System.Transactions;
using Microsoft.EntityFrameworkCore;
using SimGraph.Hosting.Requests.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>Copies, compares and restores the committed rows of a real database. It throws <see cref="DatabaseException"/>.</summary>
internal sealed class Database : IDisposable
{
    private readonly Dialect _dialect;
    private readonly Session _session;
    private readonly bool _ownsConnection;
    private readonly RowGaps _gaps;
    private readonly HashSet<string> _modelTables = new(StringComparer.OrdinalIgnoreCase);
    private Catalog _catalog = new([], []);
    private string? _version;
    private string? _file;
    private bool _hasRestored;

    private Database(Dialect dialect, DbConnection connection, bool ownsConnection, RowGaps gaps) =>
        (_dialect, _session, _ownsConnection, _gaps) = (dialect, new Session(connection, dialect.CommandSeconds), ownsConnection, gaps);

    /// <summary>See <see cref="Dialect.AddressOf"/>.</summary>
    public required string Address { get; init; }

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
            database._modelTables.UnionWith(context?.Model.GetRelationalModel().Tables
                .SelectMany(static table => new[] { table.Name, table.SchemaQualifiedName }) ?? []);
            dialect.InTransaction(database._session, writes: false, () => database.RefreshCatalog(context));
            return database;
        }
        catch (Exception error)
        {
            database?.Dispose();
            throw dialect.Translate(error);
        }
    }

    public bool IsInModel(string table) => _modelTables.Contains(table);

    public Snapshot Read()
    {
        Snapshot snapshot = InTransaction(writes: false, () => ReadRows(isBounded: true));
        return snapshot.Tables.Find(static one => one.Rows.Count > RowBudget.CopiedRowsMax).Table is not { } large ? snapshot
            : throw Catalog.Refusal(large.Sql, $"it has more than {RowBudget.CopiedRowsMax} rows");
    }

    public List<RowChange> ChangesSince(Snapshot snapshot) =>
    [
        .. from difference in InTransaction(writes: false, () => ReadRows()).DifferencesFrom(snapshot)
           where difference.Table.Layout.Name is not ""
           group difference by difference.Table.Layout.Sql into partitions
           let table = partitions.First().Table
           from change in table.Layout.Compare(
               [.. partitions.SelectMany(static one => one.Missing).Select(table.TextsOf)],
               [.. partitions.SelectMany(static one => one.Surplus).Select(table.TextsOf)],
               hadOneRow: table.Sql == table.Layout.Sql && partitions.First().WantedCount == 1)
           select change,
    ];

    /// <summary>Makes the rows equal to an earlier or later snapshot, or else changes nothing. Sequences continue.</summary>
    public void Restore(Snapshot snapshot) => _hasRestored = InTransaction(writes: true, () =>
    {
        Snapshot present = ReadRows(), restored = Move(present, snapshot);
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

    private void Connect()
    {
        if (!_ownsConnection || _session.Connection.State != ConnectionState.Closed)
        {
            return;
        }

        // Opening would create the file again.
        if (_file is not null && !File.Exists(_file))
        {
            throw new DatabaseException($"{_file} has been deleted");
        }

        using var outsideOfTest = new TransactionScope(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
        _session.Connection.Open();
        _file = _dialect.FileOf(_session.Connection);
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

    // Only a new snapshot is bounded. Rows that a trial has added must not prevent their own removal.
    private Snapshot ReadRows(bool isBounded = false)
    {
        string? limit = isBounded ? _dialect.Limit(RowBudget.CopiedRowsMax + 1) : null;
        return new Snapshot([.. _catalog.Tables.Zip(Execute(_catalog.Tables.Select(table => _dialect.Select(table) + limit), isBounded))]);
    }

    private List<List<object?[]>> Execute(IEnumerable<string> statements, bool isBounded = false) =>
        [.. statements.Chunk(_dialect.BatchSize).SelectMany(batch => _session.Execute(string.Join(";\n", batch), isBounded))];

    private T InTransaction<T>(bool writes, Func<T> work) => Use(() => _dialect.InTransaction(_session, writes, () =>
    {
        RefreshCatalog(context: null);
        return work();
    }));

    private Catalog RefreshCatalog(DbContext? context)
    {
        string version = _dialect.Prologue is { } sql ? string.Join(' ', _session.Query(sql).SelectMany(static row => row)) : string.Empty;
        (_catalog, _version) = (version == _version ? _catalog : _dialect.ReadCatalog(_session, context, _gaps), version);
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
            catch (Exception error) when (error is not DatabaseException)
            {
                throw _dialect.Translate(error);
            }
        }
    }
}
