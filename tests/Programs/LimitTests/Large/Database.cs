using Microsoft.Data.Sqlite;

namespace Large;

public static class Database
{
    public static SqliteConnection Open()
    {
        var connection = new SqliteConnection("Data Source=/tmp/large.db;Pooling=false");
        connection.Open();
        return connection;
    }

    public static object? Execute(string sql)
    {
        using SqliteConnection connection = Open();
        using var command = new SqliteCommand(sql, connection);
        return command.ExecuteScalar();
    }
}
