using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Probes;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What the tasks of a publisher share.</summary>
public sealed class FanoutRaces
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void HealthMonitor_is_assessed_while_reports_arrive() => Race.Explore([typeof(HealthMonitor)], async () =>
    {
        var monitor = new HealthMonitor(new HealthOptions());
        await Race.RunAsync(
            () => monitor.Published(lastIndex: 3, TimeSpan.Zero),
            () => monitor.RecordReport("replica", appliedIndex: 1, TimeSpan.Zero),
            () => Assert.All(monitor.Assess(TimeSpan.Zero), standing => Assert.Equal(1ul, standing.AppliedIndex)));
        Assert.Equal(2ul, Assert.Single(monitor.Assess(TimeSpan.Zero)).IndexesBehind);
    });

    [Fact]
    public void PublishFeed_shows_a_whole_position() => Race.Explore([typeof(PublishFeed)], async () =>
    {
        var feed = new PublishFeed(entriesMax: 1, new NoProbes());
        await Race.RunAsync(
            () => feed.Add(Entry(1)),
            () => Assert.True(feed.Last is { Index: 0, Term: 0 } or { Index: 1, Term: 1 }),
            () => Assert.True(feed.Recall(1).Position is { Index: 0, Term: 0 } or { Index: 1, Term: 1 }));
    });

    [Fact]
    public void TransferBacklog_is_read_and_ended_while_entries_arrive() => Race.Explore([typeof(TransferBacklog)], async () =>
    {
        var backlog = new TransferBacklog(bytesMax: 1 << 20);
        backlog.Begin();
        await Race.RunAsync(() => backlog.Add(Entry(1)), () => Assert.InRange(backlog.Read(1, 100).Count, 0, 1), backlog.End);
        Assert.Empty(backlog.Read(1, 100));
    });

    [Fact]
    public void ForwardRequestHandler_accepts_a_ticket_again_after_its_reply() =>
        Race.Explore([typeof(ForwardRequestHandler)], async () =>
        {
            var node = new NodeFixture();
            await node.StartPeerAsync();
            IMessageSocket pull = node.Platform.Messaging.Open(MessageSocketKind.Pull, new MessageSocketOptions());
            IMessageSocket push = node.Platform.Messaging.Open(MessageSocketKind.Push, new MessageSocketOptions());
            await push.ConnectAsync(await pull.BindAsync(SelfAddress, None), None);
            var options = new PublisherOptions
            {
                PublishAddress = default,
                ControlAddress = default,
                ForwardAddress = SelfAddress,
                Cluster = new ClientOptions { Addresses = [PeerAddress] },
            };
            var replies = new Mailbox<Message>(2);
            var handler = new ForwardRequestHandler(node.Platform, options, static () => default, pull, replies, new FanoutCounters());
            node.Scope.Run("receive", handler.ReceiveAsync);
            node.Scope.Run("work", handler.WorkAsync);
            while (replies.Count < 2)
            {
                await push.SendAsync(new Message(new ForwardRequest("client", Ticket: 1, new byte[1]).Encode()), None);
            }

            Assert.True(replies.TryReceive(out Message reply));
            Assert.Equal(ForwardStatus.Done, ForwardReply.Decode(reply[1]).Status);
            await node.Scope.StopAsync();
            await pull.DisposeAsync();
            await push.DisposeAsync();
            await node.StopAsync();
        });
}
