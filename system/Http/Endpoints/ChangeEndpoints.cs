using System.Text.Json;
using SimGraph.Http.Changes;
using SimGraph.Http.Routing;
using SimGraph.Query;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Budgets;

namespace SimGraph.Http.Endpoints;

/// <summary>
/// Streams the changes that this node applies from now on, until the client disconnects, or the node stops or falls behind its cluster. A
/// slow client is notified of the range it missed, and an idle stream carries heartbeats.
/// </summary>
internal sealed class ChangeEndpoints(
    LocalGraph graph, ClusterHeader cluster, ChangeFeed changes, TimeProvider clock, TimeSpan beatInterval)
{
    // Small, because the feed has its own queue per subscriber and reports overflow itself.
    private const int NoticesMax = 16;

    public IEnumerable<HttpRoute> Routes =>
        [new("GET", "/changes", FollowAsync) { Parameters = LocalGraph.Parameters, IsStream = true, IsEndless = true }];

    private async Task FollowAsync(HttpCall call)
    {
        await graph.WaitAsync(call);
        var notices = new Mailbox<ChangeNotice>(NoticesMax, BudgetedReader.QueuedBytesMax, static notice => notice.Bytes);
        await using Subscription subscription = changes.Subscribe(
            "http", async (notice, stopping) => await notices.PostAsync(Reserved(call, notice), stopping));
        ulong last = subscription.After;
        await call.Lines.AddAsync(writer => WriteHeartbeat(writer, last), call.Cancellation);
        TimeSpan confirmedAt = clock.Elapsed();
        while (true)
        {
            await call.Lines.PauseAsync(call.Cancellation);
            bool isIdle = !await WaitForNoticeAsync(notices, call.Cancellation);
            if (isIdle || clock.Elapsed() - confirmedAt >= beatInterval)
            {
                // Silence proves nothing on a node that is cut off, and neither do old changes on one that cannot keep up.
                cluster.RequireNoConflict();
                await graph.ConfirmAsync(call);
                confirmedAt = clock.Elapsed();
            }

            // Changes that the node has applied meanwhile are on their way, and take the place of the heartbeat.
            if (isIdle && changes.Last == last)
            {
                await call.Lines.AddAsync(writer => WriteHeartbeat(writer, last), call.Cancellation);
            }

            while (notices.TryReceive(out ChangeNotice notice))
            {
                last = notice.Last;
                await WriteAsync(call, notice);
            }
        }
    }

    /// <summary>A change that has left the feed's queue counts against this stream. Without memory for it, the client misses it.</summary>
    private static ChangeNotice Reserved(HttpCall call, ChangeNotice notice) =>
        call.Memory.TryReserve(notice.Bytes) ? notice : ChangeNotice.Missed(notice.First, notice.Last);

    private static async ValueTask WriteAsync(HttpCall call, ChangeNotice notice)
    {
        try
        {
            await call.Lines.AddAsync(writer => ChangeJsonWriter.Write(writer, notice), call.Cancellation);
        }
        catch (MemoryRefusedException)
        {
            ChangeNotice missed = ChangeNotice.Missed(notice.First, notice.Last);
            await call.Lines.AddAsync(writer => ChangeJsonWriter.Write(writer, missed), call.Cancellation);
        }

        call.Memory.Release(notice.Bytes);
    }

    private static void WriteHeartbeat(Utf8JsonWriter writer, ulong last) => writer.WriteNumber("index", last);

    private async Task<bool> WaitForNoticeAsync(Mailbox<ChangeNotice> notices, CancellationToken cancellation)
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
