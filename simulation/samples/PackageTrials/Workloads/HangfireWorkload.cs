using System.Diagnostics;
using Hangfire;
using Hangfire.PostgreSql;
using Hangfire.PostgreSql.Factories;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace PackageTrials.Workloads;

/// <summary>
/// Hangfire with Hangfire.PostgreSql: each job whose creation has returned runs at least once, although the worker and the database fail.
/// The jobs are enqueued, scheduled, or continuations of others. https://docs.hangfire.io/en/latest/
/// </summary>
internal static class HangfireWorkload
{
    private const int Jobs = 9;
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(2);

    // Much longer than the timeouts after which Hangfire takes over the jobs and locks of a dead worker.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    public static Task InstallAsync(string server) => Task.FromResult(Open(server, installsSchema: true));

    public static async Task WorkAsync(string server)
    {
        GlobalJobFilters.Filters.Remove<AutomaticRetryAttribute>();
        GlobalJobFilters.Filters.Add(new AutomaticRetryAttribute { Attempts = 100, DelaysInSeconds = [1] });
        var options = new BackgroundJobServerOptions { WorkerCount = 2, SchedulePollingInterval = Poll };
        using var worker = new BackgroundJobServer(options, Open(server));
        await new HostBuilder().Build().RunAsync();
    }

    public static async Task RunAsync(string server)
    {
        var client = new BackgroundJobClient(Open(server));
        var trial = new Trial(Patience, static failure => failure is BackgroundJobClientException or NpgsqlException);
        List<string> ids = [];
        foreach (string name in Enumerable.Range(0, Jobs).Select(number => $"job {number}"))
        {
            await trial.RepeatUntilSuccessAsync(name, () => Task.Run(() => ids.Add((ids.Count % 3) switch
            {
                0 => client.Enqueue(() => Execute(server, name)),
                1 => client.Schedule(() => Execute(server, name), Poll),
                _ => client.ContinueJobWith(ids[^Random.Shared.Next(1, 3)], () => Execute(server, name)),
            })));
            await Task.Delay(Random.Shared.Next(1000));
        }

        await using var source = NpgsqlDataSource.Create(NpgsqlWorkload.ConnectionString(server));
        await using NpgsqlCommand missing = source.CreateCommand($"""
            SELECT coalesce(string_agg(format('job %s (%s)', n - 1, statename), ', '), '')
            FROM unnest(ARRAY[{string.Join(',', ids)}]) WITH ORDINALITY AS created (id, n) LEFT JOIN hangfire.job USING (id)
            WHERE 'job ' || n - 1 NOT IN (SELECT id FROM done)
            """);
        string waiting = "all jobs";
        for (var time = Stopwatch.StartNew(); waiting != "" && time.Elapsed < Patience;)
        {
            await Task.Delay(Poll);
            await trial.RepeatUntilSuccessAsync("auditing", async () => waiting = (string)(await missing.ExecuteScalarAsync())!);
        }

        if (waiting != "")
        {
            throw new LostJobException($"not executed after {Patience}: {waiting}");
        }
    }

    public static void Execute(string server, string name)
    {
        using var connection = new NpgsqlConnection(NpgsqlWorkload.ConnectionString(server));
        connection.Open();
        using var command = new NpgsqlCommand("INSERT INTO done VALUES ($1)", connection) { Parameters = { new() { Value = name } } };
        command.ExecuteNonQuery();
    }

    public static PostgreSqlStorage Open(string server, bool installsSchema = false)
    {
        var options = new PostgreSqlStorageOptions
        {
            PrepareSchemaIfNecessary = installsSchema,
            QueuePollInterval = Poll,
            InvisibilityTimeout = TimeSpan.FromSeconds(20),
            DistributedLockTimeout = TimeSpan.FromSeconds(20),
        };
        return new PostgreSqlStorage(new NpgsqlConnectionFactory(NpgsqlWorkload.ConnectionString(server), options), options);
    }

    private sealed class LostJobException(string message) : Exception(message);
}
