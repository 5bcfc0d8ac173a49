namespace Large;

/// <summary>Makes 600 calls in a minute, and races with requests for ten fields.</summary>
public sealed class Poller(Counters counters) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            Database.Execute("SELECT count(*) FROM visits");
            counters.Increment();
        }
    }
}
