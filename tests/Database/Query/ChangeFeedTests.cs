using SimGraph.Query;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Query;

public sealed class ChangeFeedTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(1);
    private static readonly GraphCommand Command = new(new CreateNode(LabelSet.Empty, PropertyMap.Empty));
    private static readonly GraphOutcome Done = GraphOutcome.Applied([]);

    [Fact]
    public void A_subscriber_receives_all_later_changes_in_order() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 10);
        Publish(feed, 4, 5);
        var log = new List<string>();
        Subscription subscription = feed.Subscribe("s", RecordInto(log));
        Assert.Equal(5ul, subscription.After);
        Publish(feed, 6, 9);
        feed.Applied(12, Command, GraphOutcome.Failed(GraphError.NoSuchNode, 0));
        await platform.Clock.DelayAsync(Moment, None);
        Assert.Equal(["6", "9"], log);
        await subscription.DisposeAsync();
    });

    [Fact]
    public void A_slow_subscriber_is_notified_of_the_range_it_missed() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 2);
        var log = new List<string>();
        var gate = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Subscription subscription = feed.Subscribe("s", async (notice, _) =>
        {
            Write(log, notice);
            await gate.Task;
        });
        Publish(feed, 1);
        await platform.Clock.DelayAsync(Moment, None);

        // One change is being handled, two are queued, and the rest are missed.
        Publish(feed, 2, 3, 5, 8, 9);
        gate.SetResult();
        await platform.Clock.DelayAsync(Moment, None);
        Assert.Equal(["1", "2", "3", "missed 5 to 9"], log);
        Publish(feed, 10);
        await platform.Clock.DelayAsync(Moment, None);
        Assert.Equal("10", log[^1]);
        await subscription.DisposeAsync();
    });

    [Fact]
    public void A_gap_is_reported_before_later_changes() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 2);
        var log = new List<string>();
        var turns = new Queue<TaskCompletionSource>(
            Enumerable.Range(0, 10).Select(_ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)));
        TaskCompletionSource[] all = [.. turns];
        await using Subscription subscription = feed.Subscribe("s", async (notice, _) =>
        {
            Write(log, notice);
            await turns.Dequeue().Task;
        });
        Publish(feed, 1);
        await platform.Clock.DelayAsync(Moment, None);
        Publish(feed, 2, 3, 4);
        all[0].SetResult();
        await platform.Clock.DelayAsync(Moment, None);

        // The queue has room for one entry. The gap notice takes it, so the next change opens another gap.
        Publish(feed, 5, 6);
        foreach (TaskCompletionSource turn in all[1..])
        {
            turn.SetResult();
        }

        await platform.Clock.DelayAsync(Moment, None);
        Assert.Equal(["1", "2", "3", "missed 4 to 4", "missed 5 to 6"], log);
    });

    [Fact]
    public void No_handler_starts_or_runs_after_unsubscribing_returns() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 10);
        int begun = 0;
        int ended = 0;
        Subscription subscription = feed.Subscribe("s", async (_, _) =>
        {
            begun++;
            await platform.Clock.DelayAsync(10 * Moment, None);
            ended++;
        });
        Publish(feed, 1, 2, 3);
        await platform.Clock.DelayAsync(Moment, None);
        await subscription.DisposeAsync();
        Assert.Equal((1, 1), (begun, ended));
        Publish(feed, 4);
        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), None);
        Assert.Equal(1, begun);
        await subscription.DisposeAsync();
        Assert.Empty(scope.SnapshotAlive());
    });

    [Fact]
    public void A_handler_can_end_its_own_subscription() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 10);
        var log = new List<string>();
        Subscription? subscription = null;
        subscription = feed.Subscribe("s", (notice, _) =>
        {
            Write(log, notice);
            subscription!.Close();
            return Task.CompletedTask;
        });
        Publish(feed, 1, 2, 3);
        await platform.Clock.DelayAsync(Moment, None);
        Assert.Equal(["1"], log);
        await subscription.DisposeAsync();
    });

    [Fact]
    public void A_handler_that_fails_ends_its_own_subscription_only() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 10);
        var log = new List<string>();
        Subscription failing = feed.Subscribe("failing", static (_, _) => throw new NotSupportedException());
        Subscription other = feed.Subscribe("other", RecordInto(log));
        Publish(feed, 1, 2);
        await platform.Clock.DelayAsync(Moment, None);
        Assert.IsType<NotSupportedException>(failing.Failure);
        Assert.Equal(["1", "2"], log);
        await failing.DisposeAsync();
        await other.DisposeAsync();
        Assert.Null(other.Failure);
    });

    [Fact]
    public void A_replaced_graph_is_reported_as_missed_changes() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 10);
        var log = new List<string>();
        await using Subscription subscription = feed.Subscribe("s", RecordInto(log));
        Publish(feed, 2);
        feed.Replaced(50);
        Publish(feed, 51);
        await platform.Clock.DelayAsync(Moment, None);
        Assert.Equal(["2", "missed 3 to 50", "51"], log);
    });

    [Fact]
    public void A_stop_waits_for_handlers_and_refuses_subscribers() => QueryLab.Run(async (platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 10);
        bool ended = false;
        feed.Subscribe("s", async (_, _) =>
        {
            await platform.Clock.DelayAsync(10 * Moment, None);
            ended = true;
        });
        Publish(feed, 1, 2);
        await platform.Clock.DelayAsync(Moment, None);
        await feed.StopAsync();
        Assert.True(ended);
        Assert.Empty(scope.SnapshotAlive());
        Assert.Throws<ObjectDisposedException>(() => feed.Subscribe("late", RecordInto([])));
        Publish(feed, 3);
        await feed.StopAsync();
    });

    [Fact]
    public void A_duplicate_change_is_refused() => QueryLab.Run((platform, scope) =>
    {
        ChangeFeed feed = Feed(platform, scope, queue: 10);
        Publish(feed, 7);
        Assert.Throws<InvariantViolationException>(() => Publish(feed, 7));
        return Task.CompletedTask;
    });

    private static ChangeFeed Feed(IPlatform platform, TaskScope owner, int queue) =>
        new(platform, owner, 0, new ChangeFeedOptions { QueueMax = queue });

    private static void Publish(ChangeFeed feed, params ReadOnlySpan<ulong> indexes)
    {
        foreach (ulong index in indexes)
        {
            feed.Applied(index, Command, Done);
        }
    }

    private static Func<ChangeNotice, CancellationToken, Task> RecordInto(List<string> log) => (notice, _) =>
    {
        Write(log, notice);
        return Task.CompletedTask;
    };

    private static void Write(List<string> log, ChangeNotice notice) => log.Add(notice.IsMissed ? notice.ToString() : $"{notice.First}");
}
