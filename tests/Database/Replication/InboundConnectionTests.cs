using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Peers;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Tests.Storage.Audit;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class InboundConnectionTests
{
    [Fact]
    public void A_refused_caller_receives_the_reason_before_the_connection_ends()
    {
        var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Client, 0, 0, "another", string.Empty);
        Run(async platform =>
        {
            // Repeats, because a reset would overtake the reply only occasionally.
            for (int i = 0; i < 50; i++)
            {
                HandshakeRefusedException refused = await Assert.ThrowsAsync<HandshakeRefusedException>(() => DialAsync(platform, hello));
                Assert.Contains("another cluster", refused.Message, StringComparison.Ordinal);
            }
        });
    }

    [Fact]
    public void At_most_sixty_four_non_members_are_connected()
    {
        Run(async platform =>
        {
            var connections = new List<DialledConnection>();
            for (int stranger = 2; stranger <= 65; stranger++)
            {
                connections.Add(await DialAsync(platform, HelloOf(stranger)));
            }

            Assert.False((await Assert.ThrowsAsync<HandshakeRefusedException>(() => DialAsync(platform, HelloOf(66)))).IsFinal);
            foreach (DialledConnection connection in connections)
            {
                await connection.Connection.DisposeAsync();
            }
        });
    }

    [Fact]
    public void Former_members_and_former_callers_do_not_keep_a_new_node_out() => SimulatedCluster.Run(1, async cluster =>
    {
        await cluster.LeaderAsync();
        await cluster.AdministerAsync(async administrator =>
        {
            for (int former = 100; former < 170; former++)
            {
                await administrator.AddLearnerAsync(new NodeId(former), SimulatedCluster.AddressOf(former), 0, CancellationToken.None);
                await administrator.RemoveAsync(new NodeId(former), CancellationToken.None);
            }
        });
        await cluster.UseAsync(async (_, platform) =>
        {
            for (int stranger = 2; stranger < 72; stranger++)
            {
                DialledConnection accepted = await DialAsync(platform, HelloOf(stranger));
                await accepted.Connection.DisposeAsync();
            }
        });
    });

    [Fact]
    public void Connections_are_admitted_up_to_the_limits_and_their_slots_are_reused()
    {
        var clock = new ManualClock();
        var registry = new InboundRegistry(clock, pendingMax: 2, clientsMax: 1, TimeSpan.FromHours(1), new Random(1));
        for (int round = 0; round < 3; round++)
        {
            InboundConnection peer = Admit(registry);
            InboundConnection client = Admit(registry);
            Assert.Null(registry.TryAdmit(Connection()));
            Assert.Null(registry.BecomePeer(peer, new NodeId(2)));
            Assert.True(registry.TryBecomeClient(client, Link(client, clock)));
            InboundConnection successor = Admit(registry);
            InboundConnection second = Admit(registry);
            Assert.Null(registry.TryAdmit(Connection()));
            Assert.False(registry.TryBecomeClient(second, Link(second, clock)));
            Assert.Same(peer, registry.BecomePeer(successor, new NodeId(2)));
            foreach (InboundConnection ended in (InboundConnection[])[peer, client, successor, second])
            {
                registry.Remove(ended);
            }

            Assert.Empty(registry.ToArray());
        }
    }

    private static void Run(Func<IPlatform, Task> caller) => SimulatedCluster.Run(1, async cluster =>
    {
        await cluster.LeaderAsync();
        await cluster.UseAsync((_, platform) => caller(platform));
    });

    private static HandshakeRequest HelloOf(int node) =>
        new(HandshakeRequest.CurrentVersion, HandshakeRole.Peer, node, 1, "simgraph", $"n{node}:7000");

    private static Task<DialledConnection> DialAsync(IPlatform platform, HandshakeRequest hello)
    {
        var limits = new DialLimits(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1), FrameFormat.DefaultPayloadMax);
        return DialledConnection.DialAsync(platform, SimulatedCluster.AddressOf(1), hello, limits, CancellationToken.None);
    }

    private static InboundConnection Admit(InboundRegistry registry)
    {
        InboundConnection? admitted = registry.TryAdmit(Connection());
        Assert.NotNull(admitted);
        return admitted;
    }

    private static ClientLink Link(InboundConnection connection, TimeProvider clock) =>
        new(connection.Connection, clock, pipelinedMax: 1, FrameFormat.DefaultPayloadMax);

    private static ScriptedConnection Connection() => new ScriptedConnection([], static () => 1);
}
