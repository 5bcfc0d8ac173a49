using StackExchange.Redis;

namespace PackageTrials.Workloads;

/// <summary>
/// StackExchange.Redis: replies on the shared connection belong to their commands, AsyncTimeout ends calls, a channel's queue keeps the
/// order, and connections and subscriptions are restored. https://stackexchange.github.io/StackExchange.Redis/Configuration
/// </summary>
internal static class RedisWorkload
{
    // Two commands, whose timeouts are checked once a second, with a wide margin.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    public static async Task RunAsync(string server)
    {
        int protocol = Random.Shared.Next(2, 4);
        ConnectionMultiplexer redis = await ConnectionMultiplexer.ConnectAsync(
            $"{server},abortConnect=false,asyncTimeout=1000,syncTimeout=1000,connectTimeout=2000,keepAlive=2,protocol=resp{protocol}");
        var trial = new Trial(Timeout, static failure => failure is RedisConnectionException or TimeoutException);
        var inbox = new Inbox();
        redis.ConnectionFailed += (_, _) => inbox.OnConnectionLost();
        RedisChannel channel = RedisChannel.Literal("news");
        await trial.RepeatUntilSuccessAsync("subscribing", async () =>
            (await redis.GetSubscriber().SubscribeAsync(channel)).OnMessage(message => inbox.Receive(message.Message.ToString())));
        await trial.RunAsync(async call =>
        {
            IDatabase database = redis.GetDatabase();
            Check.Equal(call.Text, (string?)await database.ExecuteAsync("ECHO", call.Text).WaitAsync(call.Token));
            await inbox.RoundTripAsync(call, () => database.PublishAsync(channel, call.Text).WaitAsync(call.Token));
        });
        await Check.EndsWithinAsync(Timeout, "disposal", () => redis.DisposeAsync().AsTask());
    }
}
