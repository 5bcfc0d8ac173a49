using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>A real node keeps committing while its state machine waits for the disk.</summary>
public sealed class SlowStateTests
{
    // Enough for one flush of the state, and too few for a second one.
    private const int Writes = 12;

    // Large enough that each graph node fills a table block.
    private static readonly string Text = string.Create(20_000, 0, static (text, _) => text.Fill('x'));

    [Fact]
    public async Task Entries_are_committed_while_the_state_waits_for_a_read()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        await using var cluster = new LoopbackCluster(1);
        using var open = new ManualResetEventSlim(initialState: true);
        void HoldUp(string path)
        {
            if (path.StartsWith("state/", StringComparison.Ordinal))
            {
                open.Wait(CancellationToken.None);
            }
        }

        var observer = new CommitObserver();
        await cluster.StartAsync(1, observer, cluster.Platform(1, disk => new FailingDisk(disk) { Reading = HoldUp }));
        GraphClient client = cluster.Client();
        var created = new List<ElementId>();
        while (created.Count < Writes)
        {
            created.Add(await CreateAsync(client, cancellation));
        }

        // After this, the table is open, and the block with the first graph node is not in memory.
        await observer.Flushed;
        await MarkAsync(client, created[1], cancellation);
        open.Reset();
        Task committed = observer.WhenCommittedAsync(2);
        Task<GraphOutcome> needsRead = MarkAsync(client, created[0], cancellation);
        Task<ElementId> other = CreateAsync(cluster.Client(), cancellation);
        try
        {
            await committed.WaitAsync(cancellation);
            Assert.False(needsRead.IsCompleted);
        }
        finally
        {
            open.Set();
        }

        Assert.True((await needsRead).IsApplied);
        await other;
        await cluster.StopAllAsync();
    }

    private static Task<GraphOutcome> MarkAsync(GraphClient client, ElementId node, CancellationToken cancellation) =>
        client.WriteAsync(new GraphCommand(new SetNodeProperty(node, "seen", PropertyValue.From(true))), cancellation);

    private static async Task<ElementId> CreateAsync(GraphClient client, CancellationToken cancellation)
    {
        GraphOutcome outcome = await client.WriteAsync(
            new GraphCommand(new CreateNode(LabelSet.Of("item"), PropertyMap.Empty.With("text", PropertyValue.From(Text)))), cancellation);
        return outcome.Results[0].Element;
    }
}
