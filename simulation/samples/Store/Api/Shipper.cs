using Microsoft.EntityFrameworkCore;

namespace Store.Api;

/// <summary>Bug 8: an exception in a background service stops the host. The repair logs it, and retries at the next tick.</summary>
internal sealed class Shipper(IServiceScopeFactory scopes, Edition edition, ILogger<Shipper> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await using AsyncServiceScope scope = scopes.CreateAsyncScope();
            StoreDb db = scope.ServiceProvider.GetRequiredService<StoreDb>();
            try
            {
                await db.Orders.Where(order => order.IsPaid && !order.IsShipped)
                    .ExecuteUpdateAsync(set => set.SetProperty(order => order.IsShipped, true), stoppingToken);
            }
            catch (Exception e) when (edition.IsRepaired && !stoppingToken.IsCancellationRequested)
            {
                logger.LogWarning(e, "Paid orders could not be shipped");
            }
        }
    }
}
