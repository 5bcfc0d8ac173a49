using Microsoft.Data.Sqlite;

namespace Market;

public static class Db
{
    public const string File = "market.db";

    /// <summary>Runs a statement, and returns the first column of its rows.</summary>
    public static List<object> Run(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={File}");
        connection.Open();
        using var command = new SqliteCommand(sql, connection);
        using SqliteDataReader reader = command.ExecuteReader();
        List<object> values = [];
        while (reader.Read())
        {
            values.Add(reader[0]);
        }

        return values;
    }

    public static long Number(string sql) => (long)Run(sql)[0];
}
