using NATS.Client.Core;

namespace PackageTrials.Workloads;

/// <summary>
/// NATS.Net: a reply belongs to its request, messages arrive in order and at most once, cancellation ends calls, and connection and
/// subscriptions are restored. https://nats-io.github.io/nats.net/api/NATS.Client.Core.NatsOpts.html
/// </summary>
internal static class NatsWorkload
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    public static async Task RunAsync(string server)
    {
        var nats = new NatsConnection(new NatsOpts
        {
            Url = server,
            PingInterval = TimeSpan.FromSeconds(2),
            CommandTimeout = TimeSpan.FromSeconds(1),
            RequestTimeout = TimeSpan.FromSeconds(1),
            ReconnectWaitMin = TimeSpan.FromMilliseconds(200),
            RequestReplyMode = Random.Shared.Next(2) == 0 ? NatsRequestReplyMode.Direct : NatsRequestReplyMode.SharedInbox,
        });
        var trial = new Trial(Patience * 5, IsExpected);
        var inbox = new Inbox();
        nats.ConnectionDisconnected += (_, _) =>
        {
            inbox.OnConnectionLost();
            return ValueTask.CompletedTask;
        };
        Task receiving = Task.CompletedTask, answering = Task.CompletedTask;
        await trial.RepeatUntilSuccessAsync("connecting", () => nats.ConnectAsync().AsTask());
        await trial.RepeatUntilSuccessAsync("subscribing", async () =>
            receiving = ReceiveAsync(await nats.SubscribeCoreAsync<string>("news"), inbox));
        await trial.RepeatUntilSuccessAsync("subscribing", async () =>
            answering = AnswerAsync(await nats.SubscribeCoreAsync<string>("echo")));
        await trial.RunAsync(async call =>
        {
            // Without a connection, calls wait until there is one.
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(call.Token);
            limit.CancelAfter(Patience);
            await inbox.RoundTripAsync(call, async () =>
            {
                await nats.PublishAsync("news", call.Text, cancellationToken: limit.Token);
                Check.Equal(call.Text, (await nats.RequestAsync<string, string>("echo", call.Text, cancellationToken: limit.Token)).Data);
            });
        });
        await Check.EndsWithinAsync(TimeSpan.FromMinutes(5), "disposal", () =>
            Task.WhenAll(nats.DisposeAsync().AsTask(), receiving, answering));
    }

    private static bool IsExpected(Exception failure) => failure is NatsException or TimeoutException or OperationCanceledException;

    private static async Task AnswerAsync(INatsSub<string> subscription)
    {
        await using (subscription)
        {
            await foreach (NatsMsg<string> request in subscription.Msgs.ReadAllAsync())
            {
                try
                {
                    await request.ReplyAsync(request.Data);
                }
                catch (Exception failure) when (IsExpected(failure) || failure is ObjectDisposedException)
                {
                    // The request times out.
                }
            }
        }
    }

    private static async Task ReceiveAsync(INatsSub<string> subscription, Inbox inbox)
    {
        await using (subscription)
        {
            await foreach (NatsMsg<string> message in subscription.Msgs.ReadAllAsync())
            {
                inbox.Receive(message.Data ?? "");
            }
        }
    }
}
