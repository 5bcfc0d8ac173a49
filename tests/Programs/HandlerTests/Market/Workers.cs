using Microsoft.Data.Sqlite;

namespace Market;

/// <summary>Workers that skip jobs. Each copies its jobs to the table "done".</summary>
public static class Workers
{
    public static void Map(RouteGroupBuilder routes, bool isSound) => routes.MapPost("/job", () =>
    {
        Db.Run($"INSERT INTO jobs VALUES ('{Guid.NewGuid()}', '{(isSound ? DateTime.UtcNow : DateTime.Now):s}')");
    });

    public static Action? RoundOf(string name, bool isSound) => name != "job" ? null : () =>
    {
        // Times with whole seconds repeat, commit out of order, and go back in autumn.
        string isNew = isSound ? "key NOT IN (SELECT key FROM done)" : "time > (SELECT coalesce(max(time), '') FROM done)";
        foreach (object key in Db.Run($"SELECT key FROM jobs WHERE {isNew} ORDER BY time LIMIT 5"))
        {
            Db.Run($"INSERT OR IGNORE INTO done SELECT * FROM jobs WHERE key = '{key}'");
        }
    };
}

public sealed class Poller(Action round) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(5));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                round();
            }
            catch (SqliteException)
            {
                // The next round tries again.
            }
        }
    }
}
