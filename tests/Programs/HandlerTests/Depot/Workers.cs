using System.Threading.Channels;

namespace Depot;

/// <summary>Finishes its current parcel at a stop, but drops those that wait.</summary>
public sealed class Packer(Channel<Guid> queue) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await Db.InsistAsync($"INSERT INTO parcels VALUES ('{await queue.Reader.ReadAsync(stoppingToken)}') ON CONFLICT DO NOTHING");
        }
    }
}

/// <summary>Without a lease, a crash leaves its job running.</summary>
public sealed class Runner(IConfiguration settings) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        string expired = settings["Case"] == "lease" ? "state = 'running' AND began < now() - interval '10 min'" : "false";
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (await Db.InsistAsync($"UPDATE jobs SET state = 'running', began = now() WHERE state = 'new' OR {expired} RETURNING 1") is 1)
            {
                await Db.InsistAsync("UPDATE jobs SET state = 'done'");
            }
        }
    }
}

/// <summary>Has its catch outside its loop, and a timer that outlives its host.</summary>
public sealed class Cleaner : BackgroundService
{
    private Timer? _clock;
    private int _seconds;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _clock = new Timer(_ => _seconds++, null, 1000, 1000);
        try
        {
            while (true)
            {
                await Task.Delay(2000, stoppingToken);
                await Db.RunAsync("UPDATE jobs SET state = 'clean' WHERE state = 'new'");
            }
        }
        catch (Npgsql.NpgsqlException)
        {
            await _clock.DisposeAsync();
        }
    }
}
