using System.Text.Json;
using SimGraph.Http.Changes;
using SimGraph.Http.Routing;
using SimGraph.Query;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;

namespace SimGraph.Http.Endpoints;

/// <summary>
/// What this node applies to the graph from now on, until the client or the node leaves. A client that is too slow is told what he has
/// missed; one that hears nothing for long is told that there was nothing.
/// </summary>
internal sealed class ChangeEndpoints(LocalGraph graph, ChangeFeed changes, TimeProvider clock, TimeSpan beatInterval)
{
    // The feed has a queue for each subscriber, and knows what to tell when it is full: here few wait.
    private const int NoticesMax = 16;

    public IEnumerable<Route> Routes => [new("GET", "/changes", FollowAsync) { IsStream = true, IsEndless = true }];

    private async Task FollowAsync(HttpCall call)
    {
        graph.RequireState();
        var notices = new Mailbox<ChangeNotice>(NoticesMax);
        await using Subscription subscription = changes.Subscribe(
            "http", async (notice, stopping) => await notices.PostAsync(notice, stopping));
        ulong last = subscription.After;
        await call.Lines.AddAsync(writer => WriteNothing(writer, last), call.Cancellation);
        while (true)
        {
            await call.Lines.SendAsync(call.Cancellation);
            if (!await HearsAsync(notices, call.Cancellation))
            {
                await call.Lines.AddAsync(writer => WriteNothing(writer, last), call.Cancellation);
            }

            while (notices.TryReceive(out ChangeNotice notice))
            {
                last = notice.Last;
                await call.Lines.AddAsync(writer => ChangeWriter.Write(writer, notice), call.Cancellation);
            }
        }
    }

    private static void WriteNothing(Utf8JsonWriter writer, ulong last) => writer.WriteNumber("index", last);

    private async Task<bool> HearsAsync(Mailbox<ChangeNotice> notices, CancellationToken cancellation)
    {
        using Deadline beat = Deadline.After(clock, beatInterval, cancellation);
        try
        {
            return await notices.WaitToReceiveAsync(beat.Token);
        }
        catch (OperationCanceledException) when (beat.Expired)
        {
            return false;
        }
    }
}
