using Npgsql;
using PackageTrials.Workloads;

namespace PackageTrials.Findings;

/// <summary>
/// ExecuteScalar reads the first row and closes its reader, which ignores a timeout or cancellation of the remaining statements. PostgreSQL
/// has then rolled back the whole command, but the caller receives the id of the inserted row and no exception. This needs no fault.
/// </summary>
internal static class NpgsqlCancelledScalar
{
    public static async Task RunAsync(string server)
    {
        // The command timeout is one second.
        await using var source = NpgsqlDataSource.Create(NpgsqlWorkload.ConnectionString(server));
        await using NpgsqlCommand insert = source.CreateCommand("INSERT INTO done VALUES ('new') RETURNING id; SELECT pg_sleep(5)");
        await using NpgsqlCommand select = source.CreateCommand("SELECT id FROM done WHERE id = 'new'");
        object? id = await insert.ExecuteScalarAsync();
        Check.That(await select.ExecuteScalarAsync() is not null, $"the insert has returned '{id}', but that row does not exist");
    }
}
