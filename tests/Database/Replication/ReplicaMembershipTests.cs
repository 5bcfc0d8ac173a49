using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>Grows and shrinks clusters and changes their leader, mostly over real sockets.</summary>
public sealed class ReplicaMembershipTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_cluster_of_one_grows_to_three_and_outlives_its_founder()
    {
        await using var cluster = new LoopbackCluster(3, founders: 1);
        await cluster.StartAsync(1);
        GraphClient client = cluster.Client();
        await client.WriteAsync(Create(), Cancellation);
        ClusterAdministrator administrator = cluster.Administrator();
        foreach (int node in (int[])[2, 3])
        {
            var id = new NodeId(node);
            await cluster.StartAsync(node);
            ClusterDescription added = await administrator.AddLearnerAsync(id, cluster.Members[id], priority: 0, Cancellation);
            Assert.Equal(id, Assert.Single(added.Membership.Learners).Id);
            ClusterDescription promoted = await administrator.PromoteAsync(id, Cancellation);
            Assert.True(promoted.Membership.IsVoter(id));
            Assert.True(promoted.Index > added.Index);
        }

        // Promoting a member that is already a voter succeeds.
        Assert.Equal(3, (await administrator.PromoteAsync(new NodeId(3), Cancellation)).Membership.Voters.Length);

        // Forced, because on a busy machine a voter may seem silent.
        ClusterDescription removed = await administrator.RemoveAsync(new NodeId(1), force: true, Cancellation);
        Assert.Equal([2, 3], removed.Membership.Voters.Select(voter => voter.Id.Value));
        await cluster.StopAsync(1);
        await client.WriteAsync(Create(), Cancellation);
        Assert.Equal(2, await CountAsync(client, ReadMode.Quorum));

        // The two remaining members keep the membership across a restart.
        await cluster.StopAllAsync();
        await cluster.StartAsync(2);
        await cluster.StartAsync(3);
        Assert.Equal(2, await CountAsync(client, ReadMode.Quorum));
        Assert.Equal(removed.Membership, (await administrator.DescribeAsync(Cancellation)).Membership);
    }

    [Fact]
    public async Task Leadership_is_transferred_to_the_requested_node_and_lease_reads_follow_it()
    {
        await using var cluster = new LoopbackCluster(3) { LeaseDriftBound = 0.1 };
        for (int node = 1; node <= 3; node++)
        {
            await cluster.StartAsync(node);
        }

        GraphClient client = cluster.Client();
        ClusterAdministrator administrator = cluster.Administrator();
        for (int node = 1; node <= 3; node++)
        {
            await client.WriteAsync(Create(), Cancellation);
            await administrator.TransferLeadershipAsync(new NodeId(node), Cancellation);
            Assert.Equal(node, await CountAsync(client, ReadMode.Lease));
        }
    }

    [Fact]
    public async Task A_request_that_the_membership_does_not_allow_is_refused_with_a_reason()
    {
        await using var cluster = new LoopbackCluster(1);
        await cluster.StartAsync(1);
        ClusterAdministrator administrator = cluster.Administrator();
        RequestRefusedException last = await Assert.ThrowsAsync<RequestRefusedException>(
            () => administrator.RemoveAsync(new NodeId(1), Cancellation));
        Assert.Contains("only voter", last.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<RequestRefusedException>(() => administrator.PromoteAsync(new NodeId(2), Cancellation));
        await Assert.ThrowsAsync<RequestRefusedException>(() => administrator.TransferLeadershipAsync(new NodeId(2), Cancellation));
        await administrator.StopAsync();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => administrator.DescribeAsync(Cancellation));
    }

    public static TheoryData<string> MembershipRequests { get; } =
        ["describe", "promote a voter", "promote nobody", "transfer to the leader", "transfer to nobody"];

    [Theory]
    [MemberData(nameof(MembershipRequests))]
    public void An_isolated_leader_does_not_answer_membership_requests(string question)
    {
        SimulatedCluster.Run(3, async cluster =>
        {
            int leader = await cluster.LeaderAsync();
            await cluster.UntilAsync(() => cluster.Nodes[leader].Status.AppliedIndex > 0);
            foreach (int other in cluster.Machines.Keys.Where(node => node != leader))
            {
                cluster.World.Network.Partition(cluster.Machines[leader], cluster.Machines[other]);
            }

            await cluster.AdministerAsync(
                async administrator =>
                {
                    await Assert.ThrowsAsync<TimeoutException>(() => AskAsync(administrator, question, leader));
                    Assert.Equal(ConsensusRole.Leader, cluster.Nodes[leader].Status.Role);
                },
                options =>
                    options with { Addresses = [SimulatedCluster.AddressOf(leader)],
                    OperationLimit = SimulatedCluster.ElectionTimeout / 2 });
            cluster.World.Network.HealAll();
            await cluster.AdministerAsync(async administrator =>
            {
                Assert.Equal(3, (await administrator.DescribeAsync(CancellationToken.None)).Membership.Voters.Length);
                Task request = AskAsync(administrator, question, await cluster.LeaderAsync());
                await (question.EndsWith("nobody", StringComparison.Ordinal) ? Assert.ThrowsAsync<RequestRefusedException>(() => request)
                    : request);
            });
        });
    }

    [Fact]
    public void A_leader_that_removes_itself_leads_until_that_is_committed()
    {
        RunResult result = SimulatedCluster.Run(3, async cluster =>
        {
            int leader = await cluster.LeaderAsync();
            await cluster.AdministerAsync(
                async administrator => await administrator.RemoveAsync(new NodeId(leader), CancellationToken.None));
            await cluster.LeaderAsync([.. cluster.Nodes.Keys.Where(node => node != leader)]);
        });
        Assert.Equal(1, result.Probes["raft.leader-removed-itself"].Hits);
        Assert.DoesNotContain("raft.leader-stepped-down-without-quorum", result.Probes.Keys);
    }

    [Fact]
    public void The_observer_sees_every_role_in_order_and_nothing_after_the_stop()
    {
        var observer = new RoleObserver();
        RunResult result = Worlds.Run(1, async (world, _) => await world.AddMachine("n1", new()).Boot(async (platform, stop) =>
        {
            NetworkAddress address = SimulatedCluster.AddressOf(1);
            var members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(new NodeId(1), address);
            var node = new ReplicaNode(platform, new ReplicaOptions { Self = new NodeId(1), Members = members }, observer)
                .TellToFound(CancellationToken.None);
            var client = new GraphClient(platform, new ClientOptions { Addresses = [address] });
            await node.StartAsync(stop);
            await client.WriteAsync(Create(), stop);
            await node.StopAsync();
            int callsAtStop = observer.Calls;

            // The process continues, so any remaining task or timer of the node has work and time to notify the observer.
            Exception? refusal = await Record.ExceptionAsync(async () => await client.WriteAsync(Create(), stop));
            await platform.Clock.DelayAsync(TimeSpan.FromMinutes(1), stop);
            Assert.Equal(callsAtStop, observer.Calls);
            Assert.NotNull(refusal);
            await client.StopAsync();
        }).Exited);
        Assert.True(result.Violation is null, result.Violation?.ToString());
        Assert.Equal([(ConsensusRole.Candidate, 1UL), (ConsensusRole.Leader, 1UL)], observer.Seen);
        Assert.Equal([0UL, 1UL], observer.Memberships);
    }

    [Fact]
    public void Options_without_members_need_an_advertised_address()
    {
        ReplicaOptions joining = new() { Self = new NodeId(4), Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty };
        Assert.Throws<ArgumentException>(joining.Validate);
        (joining with { AdvertisedAddress = new NetworkAddress("n4", 1) }).Validate();
        Assert.Throws<ArgumentException>(
            (joining with { AdvertisedAddress = new NetworkAddress("n4", 1), LeaseDriftBound = -1 }).Validate);
    }

    private static Task AskAsync(ClusterAdministrator administrator, string question, int leader) => question switch
    {
        "describe" => administrator.DescribeAsync(CancellationToken.None),
        "promote a voter" => administrator.PromoteAsync(new NodeId(leader), CancellationToken.None),
        "promote nobody" => administrator.PromoteAsync(new NodeId(9), CancellationToken.None),
        "transfer to the leader" => administrator.TransferLeadershipAsync(new NodeId(leader), CancellationToken.None),
        _ => administrator.TransferLeadershipAsync(new NodeId(9), CancellationToken.None),
    };

    private static GraphCommand Create() => new(new CreateNode(LabelSet.Of("L"), PropertyMap.Empty));

    private static async Task<long> CountAsync(GraphClient client, ReadMode mode) =>
        Assert.IsType<CountAnswer>(await client.ReadAsync(new CountNodes(), mode, Cancellation)).Count;
}
