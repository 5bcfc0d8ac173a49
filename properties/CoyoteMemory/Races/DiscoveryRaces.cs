using Microsoft.Coyote.Runtime;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Coyote.Platform;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime.Network;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What the tasks of discovery share.</summary>
public sealed class DiscoveryRaces
{
    private static readonly CancellationToken None = CancellationToken.None;

    private static DiscoveryOptions Options =>
        new() { Self = Self, ClusterId = "test", Address = SelfAddress, ListenAddress = SelfAddress };

    [Fact]
    public void SharedMemberTable_is_read_while_members_change() =>
        Race.Explore([typeof(SharedMemberTable), typeof(MemberTable)], async () =>
        {
            SharedMemberTable table = CreateTable();
            var fence = new DiscoveryAnswer(DiscoveryRequest.CurrentVersion, DiscoveryVerdict.Fenced, 2, "replaced", RecordOf(3), []);
            Task changes = Race.RunAsync(
                () =>
                {
                    table.Answer(Announcement(Peer.Value));
                    Assert.True(table.Forget(Peer));
                },
                () =>
                {
                    table.UpdateSelf(MemberRole.Primary, term: 1, priority: 1);
                    table.RaiseEpoch(2);
                    table.Take(fence, TimeSpan.Zero);
                });
            Action[] reads =
            [
                table.Tick,
                () => Assert.Null(table.TakeDueClaim()),
                () => Assert.Equal(Self, table.Own.Node),
                () => Assert.NotEmpty(table.Snapshot().All),
                () => Assert.NotEqual("", table.FencedBecause),
                () => Assert.InRange(table.ToProbe().Count, 0, 2),
                () => Assert.Null(table.Find(new NodeId(4))),
                () => Assert.NotEqual(MemberEventKind.Overflow, table.TakeEvent()?.Kind),
            ];
            await Race.RepeatDuringAsync(changes, reads);
            Assert.Null(table.Find(Peer));
            Assert.NotNull(table.FencedBecause);
        });

    [Fact]
    public void MemberProber_starts_probes_while_others_end() => Race.Explore([typeof(MemberProber)], async () =>
    {
        var node = new NodeFixture();
        SharedMemberTable table = CreateTable();
        NodeId[] members = [new(2), new(3), new(4)];
        Array.ForEach(members, member => table.Answer(Announcement(member.Value)));
        new MemberProber(node.Platform, Options, table, node.Scope, NullLogger.Instance).Start();
        while (node.Scope.SnapshotAlive().Count < 2)
        {
            SchedulingPoint.Yield();
        }

        Assert.All(members, member => Assert.True(table.Forget(member)));
        await node.StopAsync();
    });

    [Fact]
    public void DiscoveryServer_serves_one_connection_and_refuses_others() => Race.Explore([typeof(DiscoveryServer)], async () =>
    {
        var node = new NodeFixture();
        IListener listener = await node.Platform.Network.ListenAsync(SelfAddress, None);
        DiscoveryOptions options = Options with { ConnectionsMax = 1 };
        new DiscoveryServer(node.Platform, options, CreateTable(), listener, node.Scope, NullLogger.Instance).Start();
        DiscoveryConnection first = await DiscoveryConnection.DialAsync(node.Platform, SelfAddress, options.DialLimit, None);
        Task asking = Task.Run(async () =>
        {
            (DiscoveryAnswer answer, _) = await first.AskAsync(Announcement(Peer.Value), options.ExchangeLimit, None);
            Assert.Equal(DiscoveryVerdict.Welcome, answer.Verdict);
            await first.DisposeAsync();
        });
        for (int other = 0; other < 6; other++)
        {
            await using IConnection connection = await node.Platform.Network.ConnectAsync(SelfAddress, None);
        }

        await asking;
        await listener.DisposeAsync();
        await node.StopAsync();
    });

    private static SharedMemberTable CreateTable() =>
        new(new MemberTable(Options.Table, RecordOf(Self.Value), TimeSpan.Zero), new CoyoteClock(), Options.EventsMax);

    private static DiscoveryRequest Announcement(int node) =>
        new(DiscoveryRequest.CurrentVersion, Options.ClusterId, Self.Value, WantsList: false, RecordOf(node));

    private static MemberRecord RecordOf(int node) =>
        new() { Node = new NodeId(node), Address = new($"node{node}", 1), DiscoveryAddress = new($"node{node}", 2), Epoch = 1 };
}
