using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>When a leader hands over, when it does not, and how long that takes in virtual time.</summary>
public sealed class HandoverTests
{
    private static readonly TimeSpan ElectionTimeout = SimulatedCluster.ElectionTimeout;
    private static readonly TimeSpan HangLimit = TimeSpan.FromSeconds(5);
    private static readonly GraphCommand Create = new(new CreateNode(LabelSet.Of("L"), PropertyMap.Empty));

    [Theory]
    [InlineData("nothing")]
    [InlineData("a follower stops too")]
    [InlineData("a follower's disk hangs")]
    [InlineData("the leader's disk hangs")]
    public void A_client_is_served_soon_after_its_leader_is_stopped(string fault) => Run(5, async (cluster, leader) =>
    {
        Machine follower = cluster.Machines[leader == 1 ? 2 : 1];
        if (fault.EndsWith("hangs", StringComparison.Ordinal))
        {
            (fault == "the leader's disk hangs" ? cluster.Machines[leader] : follower).Disk.StallFor(4 * ElectionTimeout);
        }

        TimeSpan began = cluster.World.Now;
        Task stopped = cluster.Machines[leader].StopAsync(Worlds.StopTimeout);
        Task other = fault == "a follower stops too" ? follower.StopAsync(Worlds.StopTimeout) : Task.CompletedTask;
        await cluster.UseAsync(
            (client, _) => client.WriteAsync(Create, CancellationToken.None),
            options => options with { Addresses = [SimulatedCluster.AddressOf(leader == 5 ? 4 : 5)] });
        Assert.InRange(cluster.World.Now - began, TimeSpan.Zero, ElectionTimeout * 0.7);
        await stopped;
        await other;
    });

    [Fact]
    public void Nodes_that_stop_together_do_not_wait_for_a_successor() => Run(3, async (cluster, _) =>
    {
        TimeSpan began = cluster.World.Now;
        Task[] stops = [.. cluster.Machines.Values.Select(static machine => machine.StopAsync(Worlds.StopTimeout))];
        foreach (Task stop in stops)
        {
            await stop;
        }

        Assert.InRange(cluster.World.Now - began, TimeSpan.Zero, ElectionTimeout / 4);
    });

    [Fact]
    public void A_leader_whose_queries_hang_is_replaced() => Run(3, async (cluster, leader) =>
    {
        HangReads(cluster.Machines[leader], 4 * HangLimit);
        TimeSpan began = cluster.World.Now;
        await cluster.UseAsync(
            (client, _) => client.ReadAsync(new FindByLabel("L", Limit: 2), CancellationToken.None),
            static options => options with { RequestLimit = ElectionTimeout });
        Assert.InRange(cluster.World.Now - began, HangLimit, HangLimit + (4 * ElectionTimeout));
    });

    [Fact]
    public void A_leader_with_slow_reads_stays() => Run(3, async (cluster, leader) =>
    {
        ulong term = cluster.Nodes[leader].Status.Term;
        Machine machine = cluster.Machines[leader];
        machine.Disk.Faults = machine.Disk.Faults with { Read = DiskLatency.Around(ElectionTimeout / 2) };
        TimeSpan end = cluster.World.Now + (3 * HangLimit);
        await cluster.UseAsync(async (client, _) =>
        {
            while (cluster.World.Now < end)
            {
                await client.ReadAsync(new FindByLabel("L", Limit: 2), CancellationToken.None);
            }
        });
        Assert.Equal(term, cluster.Nodes[leader].Status.Term);
    });

    [Fact]
    public void A_leader_stays_if_all_replicas_stall() => Run(3, async (cluster, leader) =>
    {
        ulong term = cluster.Nodes[leader].Status.Term;
        ElementId stored = default;
        await cluster.UseAsync(async (client, _) =>
            stored = ((ElementsAnswer)await client.ReadAsync(new FindByLabel("L", Limit: 1), CancellationToken.None)).Elements[0]);
        foreach (Machine machine in cluster.Machines.Values)
        {
            HangReads(machine, 3 * HangLimit);
        }

        TimeSpan began = cluster.World.Now;
        await cluster.UseAsync(
            (client, _) => client.WriteAsync(new GraphCommand(new DeleteNode(stored)), CancellationToken.None),
            static options => options with { OperationLimit = 5 * HangLimit });
        Assert.True(cluster.World.Now - began >= 3 * HangLimit, "the write did not stall");
        Assert.Equal(term, cluster.Nodes[leader].Status.Term);
    });

    [Fact]
    public void A_leader_whose_state_lags_takes_no_further_commands() => Run(1, async (cluster, leader) =>
    {
        ElementId stored = default;
        await cluster.UseAsync(async (client, _) =>
            stored = ((ElementsAnswer)await client.ReadAsync(new FindByLabel("L", Limit: 1), CancellationToken.None)).Elements[0]);
        ulong before = cluster.Nodes[leader].Status.Last.Index;
        HangReads(cluster.Machines[leader], 40 * ElectionTimeout);

        // Each attempt of the client would add the command once more.
        await cluster.UseAsync(
            (client, _) => client.WriteAsync(new GraphCommand(new DeleteNode(stored)), CancellationToken.None),
            static options => options with { RequestLimit = ElectionTimeout, OperationLimit = 80 * ElectionTimeout });

        Assert.InRange(cluster.Nodes[leader].Status.Last.Index - before, 2UL, 5UL);
    });

    [Fact]
    public void A_preferred_voter_that_cannot_win_is_asked_ever_more_rarely() => SimulatedCluster.Run(
        5,
        async cluster =>
        {
            foreach (int other in (int[])[3, 4, 5])
            {
                cluster.World.Network.Partition(cluster.Machines[1], cluster.Machines[other]);
                cluster.World.Network.Partition(cluster.Machines[other], cluster.Machines[other == 5 ? 3 : other + 1]);
            }

            // Five attempts fit into this time, and each costs two terms.
            await cluster.DelayAsync(150 * ElectionTimeout);
            Assert.InRange(cluster.Nodes[2].Status.Term, 3UL, 11UL);
        },
        static options => options with { Priorities = ImmutableSortedDictionary<NodeId, byte>.Empty.Add(new NodeId(1), 9) },
        chancePoints: false);

    private static void HangReads(Machine machine, TimeSpan time) =>
        machine.Process!.Starve(StarvedWork.Drawn(machine.Process, (int)StarvationTarget.Reads), time);

    // The state is in tables, and no cache holds them.
    private static void Run(int nodes, Func<SimulatedCluster, int, Task> test) => SimulatedCluster.Run(
        nodes,
        async cluster =>
        {
            await cluster.UseAsync(static async (client, _) =>
            {
                for (int i = 0; i < 10; i++)
                {
                    await client.WriteAsync(Create, CancellationToken.None);
                }
            });
            await cluster.DelayAsync(2 * ElectionTimeout);
            await test(cluster, await cluster.LeaderAsync());
        },
        Uncached,
        chancePoints: false);

    private static ReplicaOptions Uncached(ReplicaOptions options) =>
        options with { FlushEntries = 8, State = options.State with { Tree = options.State.Tree with { BlockCacheBytes = 0 } } };
}
