using Npgsql;

namespace SimGraph.DatabaseClients;

/// <summary>Inserts rows into whichever PostgreSQL server is the primary, and then counts the acknowledged rows that are missing.</summary>
internal static class FailoverLedger
{
    private const int Rows = 30;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <param name="hosts">The hosts of one cluster, separated by commas.</param>
    public static async Task RunAsync(string hosts)
    {
        await using var source = NpgsqlDataSource.Create(
            $"Host={hosts};Username=postgres;Target Session Attributes=primary;Timeout=3;Command Timeout=5;GSS Encryption Mode=Disable");
        await RetryAsync(source, "create table if not exists ledger (id int primary key)");
        for (int id = 0; id < Rows; id++)
        {
            await RetryAsync(source, $"insert into ledger values ({id}) on conflict (id) do update set id = excluded.id");
            await Task.Delay(Pause);
        }

        long lost = Rows - (long)(await RetryAsync(source, "select count(*) from ledger"))!;
        Console.WriteLine($"{hosts} has lost {lost} acknowledged rows, and is on timeline " + await RetryAsync(
            source, "select ltrim(left(pg_walfile_name(pg_current_wal_lsn()), 8), '0')"));
    }

    private static async Task<object?> RetryAsync(NpgsqlDataSource source, string statement)
    {
        while (true)
        {
            try
            {
                await using NpgsqlCommand command = source.CreateCommand(statement);
                return await command.ExecuteScalarAsync();
            }
            catch (NpgsqlException failure) when (failure is not PostgresException { IsTransient: false })
            {
                await Task.Delay(Pause);
            }
        }
    }
}
