using System.Collections.Concurrent;
using System.Net.Sockets;
using Npgsql;

namespace PackageTrials.Workloads;

/// <summary>
/// Npgsql with fewer pooled connections than callers: results belong to their commands, timeouts and cancellation end calls, a batch is
/// atomic, acknowledged writes stay, and abandoned transactions leave nothing. https://www.npgsql.org/doc/basic-usage.html
/// </summary>
internal sealed class NpgsqlWorkload(NpgsqlDataSource source)
{
    // Opening a connection, a few commands and their cancellation, with a wide margin.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    // The number of rows that each call must have left, if its outcome is known.
    private readonly ConcurrentDictionary<string, int> _rows = new();

    public static string ConnectionString(string server) =>
        $"Host={server};Username=postgres;Timeout=2;Command Timeout=1;Cancellation Timeout=500;GSS Encryption Mode=Disable";

    public static async Task RunAsync(string server)
    {
        await using var source = NpgsqlDataSource.Create(
            $"{ConnectionString(server)};Maximum Pool Size=3;Max Auto Prepare={2 * Random.Shared.Next(2)}");
        var workload = new NpgsqlWorkload(source);

        // A cancellation must become an OperationCanceledException or a timeout of its own command, and must not reach a later one.
        var trial = new Trial(Timeout, static failure => failure
            is (NpgsqlException and not PostgresException) or PostgresException { IsTransient: true }
            or SocketException or TimeoutException);
        await trial.RunAsync(call => Random.Shared.Next(3) switch
        {
            0 => workload.EchoAsync(call),
            1 => workload.WriteBatchAsync(call),
            _ => workload.WriteTransactionAsync(call),
        });
        await trial.RepeatUntilSuccessAsync("auditing", workload.AuditAsync);
    }

    // Returns the first value. ExecuteScalar would hide a failure of the rest of the command: see NpgsqlCancelledScalar.
    private static async Task<string?> ReadAllAsync(NpgsqlDataReader reader, CancellationToken token)
    {
        await using (reader)
        {
            string? first = null;
            do
            {
                first ??= await reader.ReadAsync(token) ? reader.GetString(0) : null;
            }
            while (await reader.NextResultAsync(token));
            return first;
        }
    }

    private async Task EchoAsync(Call call)
    {
        await using NpgsqlCommand command = source.CreateCommand("SELECT $1, pg_sleep($2)");
        command.Parameters.AddWithValue(call.Text);
        command.Parameters.AddWithValue(Random.Shared.Next(1 << Random.Shared.Next(12)) / 1000.0);
        Check.Equal(call.Text, (string?)await command.ExecuteScalarAsync(call.Token));
    }

    private async Task WriteBatchAsync(Call call)
    {
        await using NpgsqlBatch batch = source.CreateBatch();
        batch.BatchCommands.Add(new("INSERT INTO done VALUES ($1)") { Parameters = { new() { Value = call.Id } } });
        batch.BatchCommands.Add(new("SELECT $1") { Parameters = { new() { Value = call.Text } } });
        batch.BatchCommands.Add(new("INSERT INTO done VALUES ($1)") { Parameters = { new() { Value = call.Id } } });
        Check.Equal(call.Text, await ReadAllAsync(await batch.ExecuteReaderAsync(call.Token), call.Token));
        _rows[call.Id] = 2;
    }

    private async Task WriteTransactionAsync(Call call)
    {
        _rows[call.Id] = 0;
        await using NpgsqlConnection connection = await source.OpenConnectionAsync(call.Token);
        await using NpgsqlTransaction transaction = await connection.BeginTransactionAsync(call.Token);
        await using var command = new NpgsqlCommand("INSERT INTO done VALUES ($1), ($1) RETURNING id", connection);
        command.Parameters.AddWithValue(call.Id);
        Check.Equal(call.Id, await ReadAllAsync(await command.ExecuteReaderAsync(call.Token), call.Token));
        if (Random.Shared.Next(4) != 0)
        {
            _rows.TryRemove(call.Id, out _);
            await transaction.CommitAsync(call.Token);
            _rows[call.Id] = 2;
        }
    }

    private async Task AuditAsync()
    {
        await using NpgsqlCommand command = source.CreateCommand("SELECT array(SELECT id FROM done)");
        var found = ((string[])(await command.ExecuteScalarAsync())!).CountBy(id => id).ToDictionary();
        foreach (string id in found.Keys.Union(_rows.Keys))
        {
            int actual = found.GetValueOrDefault(id), expected = _rows.GetValueOrDefault(id, 2);
            Check.That(actual == expected, $"call {id} has left {actual} rows instead of {expected}");
        }
    }
}
