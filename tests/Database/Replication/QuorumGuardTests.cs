using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>Changes of the membership that would lose the quorum.</summary>
public sealed class QuorumGuardTests
{
    private static CancellationToken None => CancellationToken.None;

    [Theory]
    [InlineData("remove", false)]
    [InlineData("remove", true)]
    [InlineData("replace", false)]
    [InlineData("move", false)]
    public void A_needed_voter_is_kept_just_after_a_failure(string command, bool leaderFails) => SimulatedCluster.Run(3, async cluster =>
    {
        int leader = await SettleAsync(cluster);
        int dead = leaderFails ? leader : (leader % 3) + 1;
        var healthy = new NodeId((dead % 3) + 1);
        await cluster.AdministerAsync(async administrator =>
        {
            Membership before = (await administrator.DescribeAsync(None)).Membership;
            cluster.Machines[dead].Crash();
            RequestRefusedException refusal = await Assert.ThrowsAsync<RequestRefusedException>(() => command switch
            {
                "remove" => administrator.RemoveAsync(healthy, None),
                "replace" => administrator.ReplaceAsync(healthy, address: null, priority: null, None),
                _ => administrator.MoveAsync(healthy, new NetworkAddress($"n{healthy}", 1), None),
            });
            Assert.Contains($"would lose the quorum: node {dead} does not answer", refusal.Message, StringComparison.Ordinal);
            Assert.Equal(before, (await administrator.DescribeAsync(None)).Membership);
            Assert.Equal(2, (await administrator.RemoveAsync(new NodeId(dead), None)).Membership.Voters.Length);
        });
    });

    [Fact]
    public void A_learner_that_has_just_failed_is_not_promoted() => SimulatedCluster.Run(2, founders: 1, test: async cluster =>
    {
        var learner = new NodeId(2);
        cluster.Boot(2);
        await cluster.AdministerAsync(administrator => administrator.AddLearnerAsync(learner, SimulatedCluster.AddressOf(2), 0, None));
        await SettleAsync(cluster);
        await cluster.AdministerAsync(async administrator =>
        {
            await administrator.DescribeAsync(None);
            cluster.Machines[2].PowerLoss();
            TimeoutException timeout = await Assert.ThrowsAsync<TimeoutException>(() => administrator.PromoteAsync(learner, None));
            Assert.Contains("node 2 has not caught up", timeout.Message, StringComparison.Ordinal);
            Assert.False((await administrator.DescribeAsync(None)).Membership.IsVoter(learner));
        });
    });

    [Fact]
    public void A_forced_removal_is_completed_when_the_silent_voter_returns() => SimulatedCluster.Run(3, async cluster =>
    {
        int leader = await SettleAsync(cluster);
        int dead = (leader % 3) + 1;
        var healthy = new NodeId((dead % 3) + 1);
        cluster.Machines[dead].Crash();
        Task removal = cluster.AdministerAsync(async administrator =>
            Assert.False((await administrator.RemoveAsync(healthy, force: true, None)).Membership.Contains(healthy)));
        await cluster.DelayAsync(4 * SimulatedCluster.ElectionTimeout);
        Assert.False(cluster.Nodes[leader].Status.Membership!.Contains(healthy));
        cluster.Boot(dead);
        await removal;
    });

    private static async Task<int> SettleAsync(SimulatedCluster cluster)
    {
        await cluster.LeaderAsync();
        await cluster.DelayAsync(2 * SimulatedCluster.ElectionTimeout);
        return await cluster.LeaderAsync();
    }
}
