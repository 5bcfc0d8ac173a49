// A server can end a connection at any moment, even between a commit and its answer. The statement or the whole transaction is then
// repeated on a new connection. That is safe because every row has a key, and an insert skips a row that exists.
//
// The results of all nights are in one SQLite file. JSON files were rejected, because a killed process leaves them half-written. A database
// server is optional, because each team would have to operate it. A session writes only rows of its own, so files are merged by copying
// rows.

using System.Data;
using System.Data.Common;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace SimGraph.Soak.Nightly.State;

/// <summary>A connection to a SQLite file or a PostgreSQL database with the tables of soak sessions. Not thread-safe.</summary>
internal sealed class SoakDatabase : IDisposable
{
    /// <summary>A server that does not answer for this long counts as lost.</summary>
    private const int StatementSecondsMax = 120;

    private readonly DbConnection _connection;

    // Null for a file.
    private readonly Reconnection? _reconnection;
    private bool _isInAttempt;
    private bool _hasConnected;

    private SoakDatabase(DbConnection connection, Reconnection? reconnection) => (_connection, _reconnection) = (connection, reconnection);

    /// <summary>Opens a file, and creates it if there is none.</summary>
    /// <exception cref="UsageException">It cannot be opened, or is not of this kind.</exception>
    public static SoakDatabase OpenFile(string path)
    {
        var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ToString());
        return Open(new SoakDatabase(connection, reconnection: null), path, database =>
        {
            connection.Open();
            SoakSchema.PrepareFile(database, path);
        });
    }

    /// <summary>Connects to a server. The tables are in the schema <c>simgraph</c>.</summary>
    /// <exception cref="UsageException">The connection fails.</exception>
    public static SoakDatabase OpenServer(string connectionString, Reconnection? reconnection = null) =>
        Open(OfServer(connectionString, reconnection ?? Reconnection.Once()), "--postgres", static one => one.Execute("SELECT 1"));

    /// <summary>Like <see cref="OpenServer"/>, but the first statement connects.</summary>
    /// <exception cref="UsageException">The connection string is malformed.</exception>
    public static SoakDatabase OfServer(string connectionString, Reconnection reconnection)
    {
        try
        {
            var settings = new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false };
            return new SoakDatabase(new NpgsqlConnection(settings.ToString()), reconnection);
        }
        catch (ArgumentException)
        {
            // The message of the exception may quote a password.
            throw new UsageException("--postgres: this is not of the form Host=db;Database=soak;Username=ci");
        }
    }

    /// <summary>Runs statements as one transaction. After a lost connection, <paramref name="work"/> runs again.</summary>
    public void Transact(Action work) => Repeat(() =>
    {
        using DbTransaction transaction = _connection.BeginTransaction();
        work();
        transaction.Commit();
        return true;
    });

    /// <summary>Adds a row; false if there is one with its key.</summary>
    public bool TryInsert(string table, params object[] row) => Execute(
        $"INSERT INTO {table} VALUES ({string.Join(", ", row.Select(static (_, i) => $"@p{i}"))}) ON CONFLICT DO NOTHING", row) > 0;

    public int Execute(string text, params object[] values) => Repeat(() =>
    {
        using DbCommand command = CreateCommand(text, values);
        return command.ExecuteNonQuery();
    });

    public List<object[]> Query(string text, params object[] values) => Repeat(() =>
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
    });

    public void Dispose() => _connection.Dispose();

    private static SoakDatabase Open(SoakDatabase database, string name, Action<SoakDatabase> connect)
    {
        try
        {
            connect(database);
            return database;
        }
        catch (Exception exception) when (exception is DbException or ArgumentException or SocketException or UsageException)
        {
            database.Dispose();
            database._reconnection?.ThrowIfInterrupted();
            throw exception as UsageException ?? new UsageException($"{name}: {exception.Message}");
        }
    }

    private T Repeat<T>(Func<T> work) => _reconnection is null || _isInAttempt ? work() : _reconnection.Run(() => Attempt(work));

    private T Attempt<T>(Func<T> work)
    {
        _isInAttempt = true;
        try
        {
            if (_connection.State != ConnectionState.Open)
            {
                _connection.Open();
                SoakSchema.PrepareServer(this);
                _hasConnected = true;
            }

            return work();
        }
        catch (Exception exception) when (IsOutage(exception))
        {
            _connection.Close();
            bool hasAnswered = _hasConnected || exception is PostgresException;
            throw new DatabaseLostException(exception.Message, exception) { HasEverAnswered = hasAnswered };
        }
        finally
        {
            _isInAttempt = false;
        }
    }

    private bool IsOutage(Exception exception)
    {
        // After a failover, the old server may come back as a standby.
        if (exception is NpgsqlException { IsTransient: true } or PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction })
        {
            return true;
        }

        // A name or a login that has worked can fail while its server is replaced.
        bool isOfConnection = exception is DbException or SocketException or IOException or InvalidOperationException;
        return _hasConnected && isOfConnection && _connection.State != ConnectionState.Open;
    }

    private DbCommand CreateCommand(string text, object[] values)
    {
        DbCommand command = _connection.CreateCommand();
#pragma warning disable CA2100 // Constants of this folder; what comes from outside is a parameter.
        command.CommandText = text;
#pragma warning restore CA2100
        command.CommandTimeout = StatementSecondsMax;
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
}
