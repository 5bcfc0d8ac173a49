using Microsoft.Extensions.Hosting;

namespace Workers;

/// <summary>Leak 2: a wait lacks the token, so the host gives up on the service.</summary>
internal sealed class Cleaner(bool isRepaired) : BackgroundService
{
    private readonly TaskCompletionSource _cleaned = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task Cleaned => _cleaned.Task;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            _cleaned.TrySetResult();
            await Task.Delay(TimeSpan.FromHours(1), isRepaired ? stoppingToken : CancellationToken.None);
        }
    }
}
