using Npgsql;

namespace Depot;

public static class Db
{
    public const string Address = "Host=localhost;Username=depot;Password=depot;Database=depot";

    public static async Task<object?> RunAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(Address);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Repeats an idempotent statement until it succeeds.</summary>
    public static async Task<object?> InsistAsync(string sql)
    {
        while (true)
        {
            try
            {
                return await RunAsync(sql);
            }
            catch (NpgsqlException)
            {
                await Task.Delay(100);
            }
        }
    }
}
