using SimGraph.Checks;

namespace Checkout;

/// <summary>Sends each stored order to shipping at least once. The table of orders is the outbox, so one write stores both.</summary>
internal sealed class OutboxRelay(Table<int, StoredOrder> orders, Table<int, int> sent, HttpClient shipping, ILogger<OutboxRelay> logger)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                foreach (StoredOrder order in orders.ToArray().ExceptBy(sent.ToArray(), order => order.Id))
                {
                    using HttpResponseMessage answer = await shipping.PostAsJsonAsync("/parcels", order.ToParcel(), stoppingToken);
                    answer.EnsureSuccessStatusCode();
                    sent.Put(order.Id, order.Id);
                }
            }
            catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException or IOException)
            {
                Check.Reachable("outbox-retried");
                logger.LogWarning("The outbox will be sent later: {Reason}", exception.Message);
            }
        }
    }
}
