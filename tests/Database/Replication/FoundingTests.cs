using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>Empty data folders found a cluster only on an order, and never beside one that they know of.</summary>
public sealed class FoundingTests
{
    private static readonly GraphCommand Command = new(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));

    [Theory]
    [InlineData(1, 0)]
    [InlineData(3, 1)]
    [InlineData(5, 2)]
    public void Empty_folders_wait_for_an_order_and_then_any_majority_founds(int size, int absent) => SimulatedCluster.Run(
        size, async cluster =>
    {
        await AssertNoLeaderAsync(cluster);
        Enumerable.Range(1, absent).ToList().ForEach(node => cluster.Machines[node].Crash());
        await cluster.FoundAsync(size);
        await WriteAsync(cluster);

        ClusterUid founded = cluster.Nodes[size].Cluster;
        await cluster.FoundAsync(size);
        Assert.Equal(founded, cluster.Nodes[size].Cluster);
        await AssertWritesAsync(cluster, 1);
    }, founds: false);

    [Fact]
    public void An_order_that_has_failed_lapses() => SimulatedCluster.Run(3, async cluster =>
    {
        cluster.Machines[2].Crash();
        cluster.Machines[3].Crash();
        await cluster.AdministerAsync(
            static administrator => Assert.ThrowsAsync<TimeoutException>(() => administrator.FoundAsync(CancellationToken.None)));
        await cluster.DelayAsync(2 * SimulatedCluster.ElectionTimeout);

        cluster.Boot(2);
        await AssertNoLeaderAsync(cluster);
    }, founds: false);

    [Fact]
    public void A_wiped_sole_founder_waits_for_the_cluster_that_has_grown_from_it() => SimulatedCluster.Run(3, async cluster =>
    {
        await GrowAsync(cluster, founders: 1);
        cluster.Machines[2].Pause();
        cluster.Machines[3].Pause();
        Wipe(cluster, 1);
        await cluster.DelayAsync(20 * SimulatedCluster.ElectionTimeout);
        Assert.Equal(0UL, cluster.Nodes[1].Status.Last.Index);

        cluster.Machines[2].Resume();
        cluster.Machines[3].Resume();
        await cluster.AdministerAsync(
            static administrator => administrator.ReplaceAsync(new NodeId(1), null, null, CancellationToken.None));
        await AssertWritesAsync(cluster, 1);
    }, founders: 1);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_late_founder_and_a_wiped_one_wait_for_the_data(int wiped) => SimulatedCluster.Run(3, async cluster =>
    {
        cluster.Machines[3].Crash();
        await WriteAsync(cluster);
        int keeper = 3 - wiped;
        cluster.Machines[keeper].Crash();
        Wipe(cluster, wiped);
        cluster.Boot(3);
        await AssertNoLeaderAsync(cluster);

        cluster.Boot(keeper);
        await AssertWritesAsync(cluster, 1);
        await cluster.AdministerAsync(administrator => administrator.ReplaceAsync(new NodeId(wiped), null, null, CancellationToken.None));
    });

    [Fact]
    public void A_founder_that_has_missed_the_writes_is_not_elected_by_a_wiped_one() => SimulatedCluster.Run(3, async cluster =>
    {
        cluster.Machines[3].Crash();
        await WriteAsync(cluster);
        int leader = await cluster.LeaderAsync();
        int stale = 3 - leader;

        // Only the leader learns of the folder of node 3, and only these two hold the second write.
        cluster.Machines[stale].Crash();
        cluster.Boot(3);
        await WriteAsync(cluster);
        cluster.Machines[leader].Crash();
        Wipe(cluster, 3);
        cluster.Boot(stale);
        await AssertNoLeaderAsync(cluster);

        cluster.Boot(leader);
        await AssertWritesAsync(cluster, 2);
    });

    [Fact]
    public void Wiped_founders_refuse_an_order_beside_later_members()
    {
        WipeMostFounders(founders: 1);
        WipeMostFounders(founders: 3);
    }

    [Fact]
    public void Wiped_founders_at_new_addresses_refuse_an_order_beside_a_member_that_refuses_them()
    {
        // Node 3 keeps dialling the old addresses, so its refusals are all that the others see of it.
        bool hasMoved = false;
        SimulatedCluster.Run(3, async cluster =>
        {
            await WriteAsync(cluster);
            await cluster.DelayAsync(4 * SimulatedCluster.ElectionTimeout);
            hasMoved = true;
            Wipe(cluster, 1);
            Wipe(cluster, 2);

            await AssertNoLeaderAsync(cluster);
            await AssertRefusesOrderAsync(cluster, new("n1", 7001));
        }, options => hasMoved ? AtOtherPort(options) : options);

        static ReplicaOptions AtOtherPort(ReplicaOptions options) => options with
        {
            AdvertisedAddress = null,
            Members = options.Members.SetItem(new NodeId(1), new("n1", 7001)).SetItem(new NodeId(2), new("n2", 7001)),
        };
    }

    [Fact]
    public void A_wiped_founder_at_a_new_address_is_not_waited_for()
    {
        bool hasMoved = false;
        SimulatedCluster.Run(3, async cluster =>
        {
            // The log records only the folders of nodes 1 and 2, so node 3 votes only if all voters do.
            cluster.Machines[3].Crash();
            await WriteAsync(cluster);
            cluster.Machines[1].Crash();
            cluster.Machines[2].Crash();
            cluster.Boot(1);
            cluster.Boot(3);
            await AssertNoLeaderAsync(cluster);

            hasMoved = true;
            Wipe(cluster, 2);
            await cluster.DelayAsync(40 * SimulatedCluster.ElectionTimeout);
            Assert.Equal(ConsensusRole.Leader, cluster.Nodes[1].Status.Role);
            await AssertWritesAsync(cluster, 1);
        }, options => hasMoved && options.Self.Value == 2
            ? options with { AdvertisedAddress = null, Members = options.Members.SetItem(options.Self, new("n2", 7001)) } : options);
    }

    [Fact, Slow]
    public void A_client_refuses_a_cluster_that_is_created_again() => SimulatedCluster.Run(1, cluster => cluster.UseAsync(
        async (old, platform) =>
        {
            await old.WriteAsync(Command, CancellationToken.None);
            Wipe(cluster, 1);
            var administrator = new ClusterAdministrator(platform, new ClientOptions { Addresses = [SimulatedCluster.AddressOf(1)] });
            await administrator.FoundAsync(CancellationToken.None);
            await administrator.StopAsync();
            var fresh = new GraphClient(platform, new ClientOptions { Addresses = [SimulatedCluster.AddressOf(1)] });
            await fresh.WriteAsync(Command, CancellationToken.None);
            Assert.Equal(old.LastWrite.Session, fresh.LastWrite.Session);

            RequestRefusedException refused = await Assert.ThrowsAsync<RequestRefusedException>(
                () => old.ReadAsync(new CountNodes("written"), CancellationToken.None));
            Assert.Contains("create a new client", refused.Message, StringComparison.Ordinal);
            await Assert.ThrowsAsync<RequestRefusedException>(() => old.WriteAsync(Command, CancellationToken.None));
            await fresh.StopAsync();
        }));

    private static void WipeMostFounders(int founders) => SimulatedCluster.Run(5, async cluster =>
    {
        await GrowAsync(cluster, founders);
        int[] wiped = [.. Enumerable.Range(1, (founders / 2) + 1)];
        Array.ForEach(wiped, node => Wipe(cluster, node));
        await AssertRefusesOrderAsync(cluster, SimulatedCluster.AddressOf(1));
        await cluster.DelayAsync(20 * SimulatedCluster.ElectionTimeout);

        Assert.All(wiped, node => Assert.Equal(0UL, cluster.Nodes[node].Status.Last.Index));
        await AssertWritesAsync(cluster, 1);
    }, founders: founders);

    private static async Task GrowAsync(SimulatedCluster cluster, int founders)
    {
        await WriteAsync(cluster);
        for (int node = founders + 1; node <= cluster.Machines.Count; node++)
        {
            cluster.Boot(node);
            await cluster.AdministerAsync(administrator =>
                administrator.ReplaceAsync(new NodeId(node), SimulatedCluster.AddressOf(node), null, CancellationToken.None));
        }

        await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
    }

    private static Task AssertRefusesOrderAsync(SimulatedCluster cluster, NetworkAddress address) => cluster.AdministerAsync(
        static async administrator => Assert.Contains(
            "member replace",
            (await Assert.ThrowsAsync<RequestRefusedException>(() => administrator.FoundAsync(CancellationToken.None))).Message,
            StringComparison.Ordinal),
        options => options with { Addresses = [address] });

    private static void Wipe(SimulatedCluster cluster, int node)
    {
        cluster.Machines[node].Crash();
        cluster.Machines[node].Wipe();
        cluster.Boot(node);
    }

    private static async Task AssertNoLeaderAsync(SimulatedCluster cluster)
    {
        await cluster.DelayAsync(20 * SimulatedCluster.ElectionTimeout);
        Assert.DoesNotContain(cluster.Nodes, node => cluster.Machines[node.Key].IsOn && node.Value.Status.Role == ConsensusRole.Leader);
    }

    private static Task WriteAsync(SimulatedCluster cluster) => cluster.UseAsync(
        static async (client, _) => Assert.True((await client.WriteAsync(Command, CancellationToken.None)).IsApplied));

    private static Task AssertWritesAsync(SimulatedCluster cluster, long count) => cluster.UseAsync(async (client, _) =>
        Assert.Equal(count, Assert.IsType<CountAnswer>(await client.ReadAsync(new CountNodes("written"), CancellationToken.None)).Count));
}
