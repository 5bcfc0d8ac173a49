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
    public void At_most_sixty_four_non_members_are_remembered()
    {
        Run(async platform =>
        {
            for (int stranger = 2; stranger <= 66; stranger++)
            {
                var hello = new HandshakeRequest(
                    HandshakeRequest.CurrentVersion, HandshakeRole.Peer, stranger, 1, "simgraph", $"n{stranger}:7000");
                Task<DialledConnection> dialling = DialAsync(platform, hello);
                if (stranger <= 65)
                {
                    await (await dialling).Connection.DisposeAsync();
                }
                else
                {
                    Assert.False((await Assert.ThrowsAsync<HandshakeRefusedException>(() => dialling)).IsFinal);
                }
            }
        });
    }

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
