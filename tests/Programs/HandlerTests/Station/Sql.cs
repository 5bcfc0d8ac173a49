using Npgsql;

namespace Station;

public static class Sql
{
    public const string Address = "Host=localhost;Username=station;Password=station;Database=station";

    public static async Task<object?> RunAsync(this NpgsqlDataSource db, string sql)
    {
        await using NpgsqlCommand command = db.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }
}
