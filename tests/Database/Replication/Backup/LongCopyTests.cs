using SimGraph.Replication.Backup;
using SimGraph.Replication.Node;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

/// <summary>A copy starts again if its connection ends. These backups have one attempt, so their connection must stay open.</summary>
public sealed class LongCopyTests
{
    private const int Writes = 20;
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void A_backup_waits_while_the_member_has_no_memory_for_its_answers() => TakeBackup(
        static options => options with { ClientBytesMax = 1024 * 1024 },
        static async (cluster, _) =>
        {
            MemoryBudget memory = cluster.Nodes[1].ClientMemory!;
            List<MemoryLease> leases = [];
            long bytes = memory.LeaseBytesMax;
            while (bytes > 0)
            {
                leases.Add(memory.Open());
                bytes = leases[^1].TryReserve(bytes) ? bytes : bytes / 2;
            }

            await cluster.DelayAsync(Second);
            leases.ForEach(static lease => lease.Dispose());
        });

    [Fact]
    public void A_backup_may_take_longer_than_the_age_limit_of_its_connection() => TakeBackup(
        static options => options with { SnapshotChunkBytes = 100, ConnectionAgeLimit = Second * 10 },
        static (cluster, taker) =>
        {
            cluster.World.Network.Clog(cluster.Machines[1], taker, Second, TimeSpan.FromHours(1));
            return Task.CompletedTask;
        });

    private static void TakeBackup(Func<ReplicaOptions, ReplicaOptions> configure, Func<SimulatedCluster, Machine, Task> hinder) =>
        SimulatedCluster.Run(1, async cluster =>
        {
            await cluster.UseAsync(async (client, _) =>
            {
                for (int i = 0; i < Writes; i++)
                {
                    await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty)), None);
                }
            });

            var options = new BackupOptions { Addresses = [SimulatedCluster.AddressOf(1)], AttemptsMax = 1 };
            Machine taker = cluster.World.AddMachine("taker", new MachineOptions());
            Task hindering = hinder(cluster, taker);
            await taker.Boot(async (platform, stop) =>
            {
                BackupSummary taken = await new BackupTaker(platform, options).TakeAsync(stop);
                Assert.InRange(taken.End.Index, (ulong)Writes, ulong.MaxValue);
                Assert.Equal(taken, await BackupVerification.VerifyAsync(platform.Disk, options.Folder, stop));
            }).Exited;
            await hindering;
        }, configure);
}
