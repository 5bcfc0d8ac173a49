// Runs the self-contained parts of the scenarios fanout and backup alone, where a seed costs little.

using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties;
using SimGraph.Properties.Cluster.Workloads.Backup;
using SimGraph.Properties.Cluster.Workloads.Replicas;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class LogConsumerTests
{
    [Fact, Slow]
    public void A_read_replica_never_mixes_two_clusters_of_one_name() => Run(60, static machine => new ReplacedCluster(machine).RunAsync);

    [Fact, Slow]
    public void A_backup_is_continued_only_from_its_own_history() => Run(40, static machine => new RolledBackCluster(machine).RunAsync);

    [Fact]
    public void A_backup_keeps_its_place_while_the_log_is_compacted() => Run(5, static machine => new BusyCluster(machine).RunAsync);

    [Fact]
    public void A_backup_that_does_not_read_on_cannot_fill_the_log() => Run(1, static machine => async (platform, stop) =>
    {
        const int logBytesMax = 4 << 20;
        var self = new NodeId(1);
        var address = new NetworkAddress(machine.Name, 7000);
        var node = new ReplicaNode(platform, new ReplicaOptions
        {
            Self = self,
            Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(self, address),
            LogBytesMax = logBytesMax,
            SnapshotKeepLimit = TimeSpan.FromHours(1),
        }).TellToFound(CancellationToken.None);
        var client = new GraphClient(platform, new ClientOptions { Addresses = [address] });
        var taker = new BackupTaker(platform, new BackupOptions { Addresses = [address] });
        PropertyMap text = PropertyMap.Of(("text", PropertyValue.From(new string('x', 60_000))));
        var large = new GraphCommand(new CreateNode(LabelSet.Of("item"), text));
        await node.StartAsync(stop);
        await client.WriteAsync(large, stop);
        await taker.TakeAsync(stop);
        for (int bytes = 0; bytes < 2 * logBytesMax; bytes += 60_000)
        {
            await client.WriteAsync(large, stop);
            Assert.InRange(node.Status.LogBytes, 0, logBytesMax * 3 / 4);
        }

        await Assert.ThrowsAsync<BackupGapException>(() => taker.ContinueAsync(stop));
        await client.StopAsync();
        await node.StopAsync();
    });

    private static void Run(ulong seeds, Func<Machine, Func<IPlatform, CancellationToken, Task>> programOf)
    {
        var violations = new List<string>();
        for (ulong seed = 1; seed <= seeds; seed++)
        {
            RunResult result = Worlds.Run(seed, async (world, _) =>
            {
                Machine machine = world.AddMachine("m", StrictMachines.Options);
                await machine.Boot(programOf(machine)).Exited;
            });
            violations.AddRange(result.Violation is { } violation ? [$"seed {seed}: {violation}"] : []);
        }

        Assert.True(violations.Count == 0, string.Join('\n', violations));
    }
}
