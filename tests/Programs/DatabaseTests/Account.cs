using Npgsql;

namespace SimGraph.DatabaseTests;

/// <summary>The tested code. It retries a transaction whose connection breaks, although that may have been committed.</summary>
internal sealed class Account(NpgsqlDataSource database, string name)
{
    /// <param name="amount">The amount.</param>
    /// <param name="reference">Makes the retry harmless, unless it is null.</param>
    public async Task DepositAsync(int amount, string? reference)
    {
        try
        {
            await InsertAsync(amount, reference);
        }
        catch (NpgsqlException error) when (error.IsTransient)
        {
            await InsertAsync(amount, reference);
        }
    }

    public async Task<long> ReadBalanceAsync()
    {
        await using NpgsqlCommand query = database.CreateCommand("SELECT sum(amount) FROM deposits WHERE account = $1");
        query.Parameters.AddWithValue(name);
        return (long)(await query.ExecuteScalarAsync())!;
    }

    private async Task InsertAsync(int amount, string? reference)
    {
        await using NpgsqlConnection connection = await database.OpenConnectionAsync();
        await using NpgsqlTransaction transaction = await connection.BeginTransactionAsync();
        await using var insert = new NpgsqlCommand("INSERT INTO deposits VALUES (DEFAULT, $1, $2, $3) ON CONFLICT DO NOTHING", connection);
        insert.Parameters.AddWithValue(name);
        insert.Parameters.AddWithValue(amount);
        insert.Parameters.AddWithValue((object?)reference ?? DBNull.Value);
        await insert.ExecuteNonQueryAsync();
        await transaction.CommitAsync();
    }
}
