using RabbitMQ.Client;

namespace KnownBugs;

/// <summary>A camera sends bursts of pictures. Late pictures are cancelled, which must not affect the others.</summary>
internal static class RabbitCancelledPublication
{
    private static readonly byte[] Picture = new byte[16_000];

    public static async Task<int> PublishAsync(string broker)
    {
        var factory = new ConnectionFactory { HostName = broker, RequestedHeartbeat = TimeSpan.Zero };
        await using IConnection connection = await factory.CreateConnectionAsync();
        var confirmed = new CreateChannelOptions(
            publisherConfirmationsEnabled: true,
            publisherConfirmationTrackingEnabled: true,
            outstandingPublisherConfirmationsRateLimiter: null);
        await using IChannel channel = await connection.CreateChannelAsync(confirmed);
        int late = 0;
        for (int burst = 0; burst < 5; burst++)
        {
            bool[] inTime = await Task.WhenAll(Enumerable.Range(0, 300).Select(_ => SendAsync(channel)));
            late += inTime.Count(static yes => !yes);
        }

        Console.WriteLine($"{late} pictures were late");
        return 0;
    }

    private static async Task<bool> SendAsync(IChannel channel)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMilliseconds(Random.Shared.Next(10, 50)));
        try
        {
            await channel.BasicPublishAsync("", "pictures", Picture, limit.Token);
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
