using Microsoft.Data.Sqlite;

namespace SimGraph.Tests.Interception;

/// <summary>Opens and queries SQLite databases.</summary>
internal static class Databases
{
    public static SqliteConnection Open(string source)
    {
        var connection = new SqliteConnection($"Data Source={source};Pooling=False");
        connection.Open();
        return connection;
    }

    public static object? Execute(this SqliteConnection connection, string sql)
    {
#pragma warning disable CA2100 // The tests pass constants.
        using var command = new SqliteCommand(sql, connection);
#pragma warning restore CA2100
        return command.ExecuteScalar();
    }
}
