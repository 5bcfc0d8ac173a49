using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class ClientMemoryTests
{
    [Fact]
    public void Unsent_answers_of_all_connections_share_one_limit_and_small_ones_always_fit()
    {
        var budget = new MemoryBudget(10_000);
        Outbox Open() => new(bytesMax: 1 << 20, new BufferLease(budget.Open(), OwnBytes: 100));
        (Outbox stalled, Outbox other) = (Open(), Open());
        var large = new ClientResponse(1, ResponseStatus.Done, new byte[20_000]);

        Assert.True(stalled.TryAdd(large));
        Assert.False(other.TryAdd(large));
        Assert.True(other.TryAdd(large with { Body = new byte[10] }));

        stalled.Discard();
        Assert.True(other.TryAdd(large));
    }

    [Fact]
    public void A_large_entry_is_announced_to_read_replicas_instead_of_queued_for_each()
    {
        var feed = new PublishFeed(entriesMax: 8, new NoProbes(), entryBytesMax: 100);

        feed.Add(new LogEntry(7, 2, LogEntryKind.Command, new byte[101]));

        Assert.True(feed.TryTake(out FeedItem item));
        Assert.Equal(new FeedItem(Entry: null, new LogPosition(7, 2)), item);
    }
}
