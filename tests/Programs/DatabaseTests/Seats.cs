using Microsoft.Data.Sqlite;

namespace SimGraph.DatabaseTests;

/// <summary>Tested code that writes twice without a transaction.</summary>
internal static class Seats
{
    public static async Task<int> ReserveAsync(SqliteConnection connection)
    {
        using var command = new SqliteCommand("INSERT INTO seats VALUES (1); INSERT INTO seats SELECT 2", connection);
        return await command.ExecuteNonQueryAsync();
    }
}
