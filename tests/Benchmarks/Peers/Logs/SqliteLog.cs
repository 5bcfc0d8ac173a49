using Microsoft.Data.Sqlite;
using SimGraph.Soak.Tools.Bench.Storage;

namespace SimGraph.Peers.Logs;

/// <summary>
/// An SQLite table in WAL mode that flushes on every commit. It has one writer, because a second would wait for the database lock instead
/// of sharing a flush.
/// </summary>
internal sealed class SqliteLog : IMeasuredLog
{
    private readonly SqliteConnection _connection;
    private readonly SqliteCommand _insert;
    private readonly SqliteParameter _payload;

    private SqliteLog(string folder)
    {
        _connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = Path.Join(folder, "log.db"), Pooling = false }.ToString());
        _connection.Open();
        Execute("PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; CREATE TABLE log(id INTEGER PRIMARY KEY, payload BLOB NOT NULL)");
        _insert = _connection.CreateCommand();
        _insert.CommandText = "INSERT INTO log(payload) VALUES ($payload)";
        _payload = _insert.Parameters.Add("$payload", SqliteType.Blob);
        _insert.Prepare();
    }

    public static LogContender Contender { get; } = new(
        "SQLite 11.0.1, WAL, FULL", TakesManyWriters: false, Blocks: true,
        folder => Task.FromResult<IMeasuredLog>(new SqliteLog(folder)));

    public Task AppendAsync(byte[] payload)
    {
        _payload.Value = payload;
        _insert.Transaction = null;
        _insert.ExecuteNonQuery();
        return Task.CompletedTask;
    }

    public Task AppendBatchAsync(byte[] payload, int count)
    {
        using SqliteTransaction transaction = _connection.BeginTransaction();
        _insert.Transaction = transaction;
        _payload.Value = payload;
        for (int i = 0; i < count; i++)
        {
            _insert.ExecuteNonQuery();
        }

        transaction.Commit();
        return Task.CompletedTask;
    }

    public ValueTask DisposeAsync()
    {
        _insert.Dispose();
        _connection.Dispose();
        return ValueTask.CompletedTask;
    }

    private void Execute(string text)
    {
        using SqliteCommand command = _connection.CreateCommand();
        command.CommandText = text;
        command.ExecuteNonQuery();
    }
}
