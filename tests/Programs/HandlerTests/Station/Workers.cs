using System.Threading.Tasks.Dataflow;
using Npgsql;

namespace Station;

/// <summary>One exception faults its block for good.</summary>
public sealed class Turnstile(NpgsqlDataSource db)
{
    private readonly ActionBlock<Guid> _block = new(async key => await db.RunAsync($"INSERT INTO passages VALUES ('{key}')"));

    public void Pass() => _block.Post(Guid.NewGuid());
}

/// <summary>Pauses for ten minutes after a failure, and loses nothing.</summary>
public sealed class PatientTurnstile(NpgsqlDataSource db)
{
    private readonly ActionBlock<Guid> _block = new(async key =>
    {
        while (true)
        {
            try
            {
                await db.RunAsync($"INSERT INTO visits VALUES ('{key}') ON CONFLICT DO NOTHING");
                return;
            }
            catch (NpgsqlException)
            {
                await Task.Delay(TimeSpan.FromMinutes(10));
            }
        }
    });

    public void Pass() => _block.Post(Guid.NewGuid());
}

/// <summary>Sets its timer again only after a success. No request depends on it.</summary>
public sealed class Sweeper(NpgsqlDataSource db) : IHostedService
{
    private Timer? _timer;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _timer = new Timer(state => _ = SweepAsync(), null, 5000, Timeout.Infinite);
        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken) => await _timer!.DisposeAsync();

    private async Task SweepAsync()
    {
        await db.RunAsync("DELETE FROM passages WHERE key IS NULL");
        _timer!.Change(5000, Timeout.Infinite);
    }
}
