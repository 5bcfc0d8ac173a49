using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>Empty data folders create one cluster, and never a second one beside it.</summary>
public sealed class FoundingTests
{
    private static readonly GraphCommand Command = new(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));

    [Theory]
    [InlineData(3, 1)]
    [InlineData(3, 2)]
    [InlineData(5, 3)]
    public void A_new_cluster_waits_for_each_required_founder(int size, int absent) => SimulatedCluster.Run(size, async cluster =>
    {
        cluster.Machines[absent].Crash();
        await AssertNoLeaderAsync(cluster);

        cluster.Boot(absent);
        await WriteAsync(cluster);
    });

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
    public void Wiped_founders_create_no_cluster_beside_later_members()
    {
        WipeMostFounders(founders: 1);
        WipeMostFounders(founders: 3);
    }

    [Fact]
    public void Wiped_founders_at_new_addresses_create_no_cluster_beside_a_member_that_refuses_them()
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
        await WriteAsync(cluster);
        for (int node = founders + 1; node <= 5; node++)
        {
            cluster.Boot(node);
            await cluster.AdministerAsync(administrator =>
                administrator.ReplaceAsync(new NodeId(node), SimulatedCluster.AddressOf(node), null, CancellationToken.None));
        }

        await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
        int[] wiped = [.. Enumerable.Range(1, (founders / 2) + 1)];
        Array.ForEach(wiped, node => Wipe(cluster, node));
        await cluster.DelayAsync(20 * SimulatedCluster.ElectionTimeout);

        Assert.All(wiped, node => Assert.Equal(0UL, cluster.Nodes[node].Status.Last.Index));
        await AssertWritesAsync(cluster, 1);
    }, founders: founders);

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
