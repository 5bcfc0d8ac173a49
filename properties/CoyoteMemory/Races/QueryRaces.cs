using SimGraph.Query;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What the task that applies changes shares with subscribers and searches.</summary>
public sealed class QueryRaces
{
    private const string Key = "vector";

    private static GraphCommand Create => new(new CreateNode(LabelSet.Empty, PropertyMap.Of((Key, PropertyValue.FromVector([1f])))));

    private static GraphOutcome Created => GraphOutcome.Applied([OperationResult.OfElement(new ElementId(1))]);

    [Fact]
    public void ChangeFeed_publishes_while_subscribers_come_and_go() =>
        Race.Explore([typeof(ChangeFeed), typeof(ChangeQueue)], async () =>
        {
            var node = new NodeFixture();
            var feed = new ChangeFeed(node.Platform, node.Scope, applied: 0, new ChangeFeedOptions { QueueMax = 1 });
            ulong index = 0;
            Task subscriber = Task.Run(async () =>
            {
                Subscription subscription = feed.Subscribe("test", static (_, _) => Task.CompletedTask);
                await Race.RunTasksAsync(async () => await subscription.DisposeAsync(), feed.StopAsync);
                Assert.Null(subscription.Failure);
            });
            await Race.RepeatDuringAsync(subscriber, () => feed.Replaced(++index), () => feed.Applied(++index, Create, Created));
            await node.StopAsync();
        });

    [Fact]
    public void VectorIndex_is_searched_while_it_changes() => Race.Explore([typeof(VectorIndex), typeof(HnswGraph)], async () =>
    {
        var node = new NodeFixture();
        using (var view = new GraphView((await node.OpenMachineAsync()).Graph))
        {
            var options = new VectorIndexOptions { Dimensions = 1 };
            VectorIndex index = await VectorIndex.BuildAsync(view, Key, options, CancellationToken.None);
            await Race.RepeatDuringAsync(
                Task.Run(() => Assert.True(index.TryApply(ChangeNotice.Of(1, Create, Created)))),
                () => Assert.InRange(index.Count, 0, (int)index.Index),
                () => Assert.Equal(0, index.Unfit),
                () => Assert.InRange(index.SearchExactly([1f], count: 1, CancellationToken.None).Index, 0ul, index.Index));
            Assert.Equal(1, index.Count);
        }

        await node.StopAsync();
    });

    [Fact]
    public void WorkQueue_gives_each_item_to_one_taker() => Race.Explore([typeof(WorkQueue)], async () =>
    {
        var queue = new WorkQueue(capacity: 1);
        using var cancellation = new CancellationTokenSource();
        static PoolWork NewWork() => new(static (_, _) => Task.CompletedTask, CancellationToken.None);
        int left = 0;
        int taken = 0;
        Task adder = Task.Run(async () =>
        {
            PoolWork first = NewWork();
            left += queue.TryAdd(first) ? 1 : 0;
            Task added = queue.AddAsync(NewWork(), cancellation.Token);
            cancellation.Cancel();
            left -= queue.TryRemove(first) ? 1 : 0;
            left -= queue.Close().Count;
            left += await Race.CompletesAsync(added) ? 1 : 0;
        });
        while (!queue.IsClosed)
        {
            taken += await queue.TakeAsync() is null ? 0 : 1;
        }

        await adder;
        Assert.Equal(left, taken);
    });
}
