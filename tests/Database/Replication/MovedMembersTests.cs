using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>Restarts nodes at addresses that differ from those in the stored membership, without discovery.</summary>
public sealed class MovedMembersTests
{
    private const int FormerPort = 7000;
    private const int NewPort = 8000;
    private static readonly GraphCommand Command = new(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));

    [Fact]
    public void Nodes_that_all_moved_find_each_other_by_their_configuration_and_redirect_clients()
    {
        int port = FormerPort;
        SimulatedCluster.Run(
            3,
            async cluster =>
            {
                await WriteAsync(cluster, 1, FormerPort);
                foreach (Machine machine in cluster.Machines.Values)
                {
                    await machine.StopAsync(TimeSpan.FromMinutes(2));
                }

                port = NewPort;
                foreach (int node in cluster.Machines.Keys)
                {
                    cluster.Boot(node);
                }

                // Each client knows only one node, so all but one of the clients must be redirected to the leader.
                foreach (int node in cluster.Machines.Keys)
                {
                    await WriteAsync(cluster, node, NewPort);
                }

                await cluster.AdministerAsync(MoveAllAsync, options => options with { Addresses = [At(1, NewPort)] });
            },
            options => Configure(options, _ => port));
    }

    [Fact]
    public void One_node_at_a_new_address_is_reached_by_peers_that_were_not_reconfigured()
    {
        int port = FormerPort;
        SimulatedCluster.Run(
            3,
            async cluster =>
            {
                await WriteAsync(cluster, 1, FormerPort);
                await cluster.Machines[3].StopAsync(TimeSpan.FromMinutes(2));
                port = NewPort;
                cluster.Boot(3);
                await cluster.UseAsync(
                    async (client, _) =>
                    {
                        WriteAnswer answer = await client.WriteAsync(Command, WriteAcknowledgement.All, CancellationToken.None);
                        Assert.True(answer.IsReplicated);
                    },
                    options => options with { Addresses = [At(1, FormerPort)] });
            },
            options => Configure(options, node => node == 3 ? port : FormerPort));
    }

    private static async Task MoveAllAsync(ClusterAdministrator administrator)
    {
        ClusterDescription stored = await administrator.DescribeAsync(CancellationToken.None);
        Assert.NotNull(stored.Leader);
        foreach (Member member in stored.Membership.Voters)
        {
            Assert.Equal($"{At(member.Id.Value, FormerPort)}", member.Address);
            ClusterDescription moved = await administrator.MoveAsync(member.Id, At(member.Id.Value, NewPort), CancellationToken.None);
            Assert.Equal(member with { Address = $"{At(member.Id.Value, NewPort)}" }, moved.Membership.Find(member.Id));
        }

        RequestRefusedException refused = await Assert.ThrowsAsync<RequestRefusedException>(
            () => administrator.MoveAsync(new NodeId(9), At(9, NewPort), CancellationToken.None));
        Assert.Contains("not a member", refused.Message, StringComparison.Ordinal);
    }

    private static Task WriteAsync(SimulatedCluster cluster, int node, int port) => cluster.UseAsync(
        async (client, _) => Assert.True((await client.WriteAsync(Command, CancellationToken.None)).IsApplied),
        options => options with { Addresses = [At(node, port)] });

    private static NetworkAddress At(int node, int port) => SimulatedCluster.AddressOf(node) with { Port = port };

    private static ReplicaOptions Configure(ReplicaOptions options, Func<int, int> portOf) => options with
    {
        Members = options.Members.Keys.ToImmutableSortedDictionary(static node => node, node => At(node.Value, portOf(node.Value))),
        AdvertisedAddress = At(options.Self.Value, portOf(options.Self.Value)),
    };
}
