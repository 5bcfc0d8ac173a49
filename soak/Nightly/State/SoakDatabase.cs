using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace SimGraph.Soak.Nightly.State;

/// <summary>A connection to a SQLite file or a PostgreSQL database with the tables of soak sessions. Not thread-safe.</summary>
internal sealed class SoakDatabase : IDisposable
{
    private const long FileVersion = 6;

    private const string Tables =
        """
        CREATE TABLE IF NOT EXISTS session (id TEXT PRIMARY KEY, started TEXT NOT NULL, revision TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS turn (
            session TEXT NOT NULL, number BIGINT NOT NULL, scenario TEXT NOT NULL, profile TEXT NOT NULL,
            explores BIGINT NOT NULL, first_seed BIGINT NOT NULL, runs BIGINT NOT NULL,
            virtual_seconds FLOAT NOT NULL, cpu_seconds FLOAT NOT NULL, PRIMARY KEY (session, number));
        CREATE TABLE IF NOT EXISTS failure (
            session TEXT NOT NULL, number BIGINT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL, seed BIGINT NOT NULL,
            runs BIGINT NOT NULL, message TEXT NOT NULL, artifact TEXT, PRIMARY KEY (session, number, class, name));
        CREATE TABLE IF NOT EXISTS variant (
            session TEXT NOT NULL, number BIGINT NOT NULL, method TEXT NOT NULL, corpus TEXT NOT NULL, novel TEXT NOT NULL,
            PRIMARY KEY (session, number));
        CREATE TABLE IF NOT EXISTS sweep (
            session TEXT NOT NULL, number BIGINT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL, variant TEXT NOT NULL,
            PRIMARY KEY (session, number, class, name));
        CREATE TABLE IF NOT EXISTS probe (
            session TEXT NOT NULL, scenario TEXT NOT NULL, name TEXT NOT NULL, hit BIGINT NOT NULL,
            PRIMARY KEY (session, scenario, name, hit));
        CREATE TABLE IF NOT EXISTS diagnosis (
            session TEXT NOT NULL, scenario TEXT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL,
            events TEXT NOT NULL, picture TEXT NOT NULL, origin TEXT NOT NULL, PRIMARY KEY (session, scenario, class, name));
        CREATE TABLE IF NOT EXISTS answer (
            session TEXT NOT NULL, scenario TEXT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL,
            fixed BIGINT NOT NULL, message TEXT NOT NULL, PRIMARY KEY (session, scenario, class, name));
        CREATE TABLE IF NOT EXISTS canary (session TEXT PRIMARY KEY, found BIGINT NOT NULL, description TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS change_session (session TEXT PRIMARY KEY);
        CREATE TABLE IF NOT EXISTS unfinished (session TEXT PRIMARY KEY, options TEXT NOT NULL, seconds FLOAT NOT NULL);
        """;

    // Version 1 has no diagnoses. Without one, its failures would be announced a second time.
    private const string Upgrade =
        """
        INSERT OR IGNORE INTO diagnosis SELECT f.session, t.scenario, f.class, f.name, '', '', ''
        FROM failure f JOIN turn t ON t.session = f.session AND t.number = f.number;
        """;

    // Versions up to 3 do not record which sessions judged a change, but only those explored seeds from 2^62 on.
    private const string MarkChanges =
        """
        INSERT OR IGNORE INTO change_session SELECT session FROM turn WHERE explores = 1 AND first_seed >= 4611686018427387904;
        """;

    private readonly DbConnection _connection;

    private SoakDatabase(DbConnection connection) => _connection = connection;

    /// <summary>Opens a file, and creates it if there is none.</summary>
    /// <exception cref="UsageException">It cannot be opened, or is not of this kind.</exception>
    public static SoakDatabase OpenFile(string path) => Open(
        new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ToString()), path, database =>
        {
            long version = (long)database.Query("PRAGMA user_version")[0][0];
            bool isEmpty = version == 0 && database.Query("SELECT 1 FROM sqlite_master").Count == 0;
            bool hasTurns = database.Query("SELECT 1 FROM sqlite_master WHERE name = 'turn'").Count > 0;
            if (isEmpty || (hasTurns && version is >= 1 and < FileVersion))
            {
                string upgrade = version == 1 ? Upgrade + MarkChanges : version < 4 ? MarkChanges : string.Empty;
                database.Execute($"BEGIN IMMEDIATE; {Tables} {upgrade} PRAGMA user_version = {FileVersion}; COMMIT");
            }
            else if (!hasTurns || version != FileVersion)
            {
                throw new UsageException($"{path} is not a file of `simgraph soak`, or is of a newer version");
            }
        });

    /// <summary>Connects to a server. The tables are in the schema <c>simgraph</c>.</summary>
    /// <exception cref="UsageException">The connection fails.</exception>
    public static SoakDatabase OpenServer(string connectionString)
    {
        NpgsqlConnection connection;
        try
        {
            connection = new NpgsqlConnection(new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false }.ToString());
        }
        catch (ArgumentException)
        {
            // The message of the exception may quote a password.
            throw new UsageException("--postgres: this is not of the form Host=db;Database=soak;Username=ci");
        }

        return Open(connection, "--postgres", static database =>
        {
            using IDisposable creation = database.Lock("tables");
            database.Execute($"CREATE SCHEMA IF NOT EXISTS simgraph; SET search_path TO simgraph; {Tables}");
        });
    }

    /// <summary>Waits for a lock among all clients of a server. The lock also ends with the connection.</summary>
    public IDisposable Lock(string name)
    {
        Execute("SELECT pg_advisory_lock(hashtextextended(@p0, 0))", name);
        return new AdvisoryLock(this, name);
    }

    /// <summary>Takes such a lock; null if another client has it. A file has no other clients.</summary>
    public IDisposable? TryLock(string name) =>
        _connection is SqliteConnection || (bool)Query("SELECT pg_try_advisory_lock(hashtextextended(@p0, 0))", name)[0][0]
            ? new AdvisoryLock(this, name) : null;

    public DbTransaction BeginTransaction() => _connection.BeginTransaction();

    /// <summary>Adds a row; false if there is one with its key.</summary>
    public bool TryInsert(string table, params object[] row) => Execute(
        $"INSERT INTO {table} VALUES ({string.Join(", ", row.Select(static (_, i) => $"@p{i}"))}) ON CONFLICT DO NOTHING", row) > 0;

    public int Execute(string text, params object[] values)
    {
        using DbCommand command = CreateCommand(text, values);
        return command.ExecuteNonQuery();
    }

    public List<object[]> Query(string text, params object[] values)
    {
        using DbCommand command = CreateCommand(text, values);
        using DbDataReader reader = command.ExecuteReader();
        var rows = new List<object[]>();
        while (reader.Read())
        {
            object[] row = new object[reader.FieldCount];
            reader.GetValues(row);
            rows.Add(row);
        }

        return rows;
    }

    public void Dispose() => _connection.Dispose();

    private static SoakDatabase Open(DbConnection connection, string name, Action<SoakDatabase> prepare)
    {
        var database = new SoakDatabase(connection);
        try
        {
            connection.Open();
            prepare(database);
            return database;
        }
        catch (Exception exception) when (
            exception is DbException or ArgumentException or System.Net.Sockets.SocketException or UsageException)
        {
            database.Dispose();
            throw exception as UsageException ?? new UsageException($"{name}: {exception.Message}");
        }
    }

    private DbCommand CreateCommand(string text, object[] values)
    {
        DbCommand command = _connection.CreateCommand();
#pragma warning disable CA2100 // Constants of this folder; what comes from outside is a parameter.
        command.CommandText = text;
#pragma warning restore CA2100

        // Workers wait for the one that fills the queue.
        command.CommandTimeout = 600;
        for (int i = 0; i < values.Length; i++)
        {
            DbParameter parameter = command.CreateParameter();
            parameter.ParameterName = $"@p{i}";

            // PostgreSQL stores no NUL in a text.
            parameter.Value = values[i] is string value ? value.Replace('\0', '\uFFFD') : values[i];
            command.Parameters.Add(parameter);
        }

        return command;
    }

    private sealed class AdvisoryLock(SoakDatabase database, string name) : IDisposable
    {
        public void Dispose()
        {
            if (database._connection is NpgsqlConnection { State: System.Data.ConnectionState.Open })
            {
                database.Execute("SELECT pg_advisory_unlock(hashtextextended(@p0, 0))", name);
            }
        }
    }
}
