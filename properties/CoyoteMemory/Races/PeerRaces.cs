using Microsoft.Coyote.Random;
using SimGraph.Cluster.Consensus;
using SimGraph.Coyote.Platform;
using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Log;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What the connections between nodes share with the event loop and the tick task.</summary>
public sealed class PeerRaces
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void InboundRegistry_counts_each_connection_once() => Race.Explore([typeof(InboundRegistry)], async () =>
    {
        var clock = new CoyoteClock();
        var registry = new InboundRegistry(clock, pendingMax: 2, clientsMax: 1, TimeSpan.FromHours(1), new CoyoteRandom());
        ClientLink link = (await WaitingClient.CreateAsync(requests: 1)).Link;
        void Serve(Action<InboundConnection> identify)
        {
            if (registry.TryAdmit(Connect().Near) is { } admitted)
            {
                identify(admitted);
                registry.Remove(admitted);
            }
        }

        await Race.RunAsync(
            () => Serve(connection => Assert.Null(registry.BecomePeer(connection, Peer))),
            () => Serve(connection => registry.TryBecomeClient(connection, link)),
            () =>
            {
                Assert.InRange(registry.ToArray().Length, 0, 2);
                registry.Close();
            });
        Assert.Empty(registry.ToArray());
        Assert.True(await registry.ClientsGone.WaitAsync(clock, TimeSpan.FromHours(1)));
    });

    [Fact]
    public void PartialSnapshot_gives_its_state_to_one_taker() => Race.Explore([typeof(PartialSnapshot)], async () =>
    {
        var node = new NodeFixture();
        var header = new SnapshotHeader(new LogPosition(1, 1), Transfer: 1);
        StagedState staged = (await node.OpenMachineAsync()).BeginReceive(header.Position, bytesMax: 1);
        var partial = new PartialSnapshot(node.Platform.Clock, TimeSpan.Zero);
        StagedState? resumed = null;
        StagedState? expired = null;
        await Race.RunTasksAsync(
            () => partial.PutAsync(Peer, header.Transfer, staged),
            () => Race.RunAsync(() => resumed = partial.TryTake(Peer, header), () => expired = partial.TakeExpired()),
            partial.CloseAsync);
        Assert.True(resumed is null || expired is null);
        Assert.Null(partial.TakeExpired());
        if ((resumed ?? expired) is { } taken)
        {
            await taken.AbandonAsync();
        }

        await node.StopAsync();
    });

    [Fact]
    public void PeerDirectory_keeps_the_address_of_a_node_that_joins() => Race.Explore([typeof(PeerDirectory)], async () =>
    {
        var node = new NodeFixture();
        PeerDirectory peers = node.CreatePeers();
        var unknown = new NodeId(3);
        Task loop = Task.Run(() =>
        {
            Assert.Null(peers.SenderTo(unknown));
            Assert.Null(peers.AddressForClients(unknown));
            peers.Follow(Membership.OfVoters(Self, Peer));
            Assert.Null(peers.ClaimedBy(unknown));
        });
        await Race.RepeatDuringAsync(loop, () => Assert.True(peers.TryLearn(Peer, "moved:1")));
        Assert.Equal(new NetworkAddress("moved", 1), peers.ClaimedBy(Peer));
        await node.StopAsync();
    });

    [Fact]
    public void PeerDirectory_prefers_a_connected_member_to_its_empty_copy() => Race.Explore([typeof(PeerDirectory)], async () =>
    {
        var node = new NodeFixture();
        PeerDirectory peers = node.CreatePeers();
        peers.Follow(Membership.OfVoters(Self, Peer));
        await Race.RunAsync(() => peers.LearnOfEmptyFolder(Peer, "empty:1"), () => Assert.True(peers.TryLearn(Peer, "moved:1")));
        Assert.Equal(new NetworkAddress("moved", 1), peers.ClaimedBy(Peer));
        await node.StopAsync();
    });

    [Fact]
    public void PeerSender_reports_a_snapshot_and_releases_its_state() => Race.Explore([typeof(PeerSender)], async () =>
    {
        var node = new NodeFixture();
        ReplicatedStateMachine machine = await node.OpenMachineAsync();
        await machine.ApplyAsync(new LogEntry(1, 1, LogEntryKind.Membership, Membership.OfVoters(Self, Peer).Encode()), None);
        bool breaks = Generator.Create().NextBoolean();
        await node.StartPeerAsync(breaks);
        FrozenState state = machine.Freeze();
        var request = new ConsensusMessage { Kind = MessageKind.InstallSnapshot, From = Self, To = Peer, Term = 1 };
        PeerSender sender = node.CreatePeers().SenderTo(Peer)!;

        // A new sender begins with the report that no snapshot is in transit.
        Assert.False(sender.TakeReport().SnapshotDelivered);
        sender.SendSnapshot(request, state);
        bool? delivered;
        while ((delivered = sender.TakeReport().SnapshotDelivered) is null)
        {
            sender.Watch();
            Assert.Equal(PeerAddress, sender.ReachedAt ?? PeerAddress);
        }

        Task loop = Task.Run(() =>
        {
            sender.TakeReport();
            Assert.Equal(breaks, sender.TryResumeSnapshot(request));
            return sender.RetireAsync();
        });
        await Race.RepeatDuringAsync(loop, sender.Watch);
        await node.StopAsync();
        Assert.Equal(!breaks, delivered);
    });

    [Fact]
    public void PeerSession_hands_over_the_point_to_resume_at() => Race.Explore([typeof(PeerSession)], async () =>
    {
        (IConnection near, IConnection far) = Connect();
        var dialled = new DialledConnection(near, new FrameReader(near, FrameFormat.HandshakePayloadMax), Peer.Value, default);
        var session = new PeerSession(dialled, new CoyoteClock(), new Outbox(1), TimeSpan.MaxValue, TimeSpan.MaxValue, None);
        var sent = new SnapshotResume(1, 2, 3);
        var frames = new FrameWriter();
        frames.Write(sent);
        session.ExpectResume();
        await far.WriteAsync(frames.Written, None);
        far.CompleteWrites();
        SnapshotResume? taken = null;
        await Race.RepeatDuringAsync(Task.Run(() => session.ReadAsync(None)), () => taken ??= session.TakeResume());
        Assert.Equal(sent, taken ?? session.TakeResume());
    });
}
