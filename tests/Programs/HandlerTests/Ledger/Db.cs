using Microsoft.Data.Sqlite;

namespace Ledger;

public sealed class Db : IDisposable
{
    private readonly SqliteConnection _connection = new("Data Source=ledger.db;Pooling=false;Default Timeout=3");

    public Db() => _connection.Open();

    public object? Run(string sql)
    {
        using SqliteCommand command = _connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    public SqliteTransaction Begin() => _connection.BeginTransaction();

    public void Dispose() => _connection.Dispose();
}
