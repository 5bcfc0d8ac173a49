using SimGraph.Runtime.Production;
using SimGraph.Soak.Tools.Bench.Storage;

namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>
/// The replication benchmark: acknowledged writes, compared with the log alone and with competitors; then the fan-out and recovery.
/// </summary>
internal sealed class ReplicationBenchRun(ReplicationBenchOptions options, Terminal terminal)
{
    private const int ShortestLog = 1_000;
    private const int LogGrowth = 10;
    private static readonly int[] Clients = [1, 16, 256];
    private static readonly int[] Replicas = [1, 3];

    public async Task RunAsync(IReadOnlyList<ClusterContender> others)
    {
        PoolTaskHost.ReserveThreads();
        using var folders = new StorageFolders(options.Folder);
        BenchView.WriteMachine(terminal);
        var view = new ReplicationBenchView(terminal);
        ClusterContender[] contenders =
            [SimGraphCluster.Contender, SimGraphCluster.Shared, .. others, LogCeiling.One, LogCeiling.Three, MinimalReplication.Contender];
        view.WriteConditions(options, folders.FileSystem, contenders);
        await MeasureWritesAsync(contenders, others, folders, view);
        var fanout = new List<FanoutRate>();
        foreach (int replicas in Replicas)
        {
            fanout.Add(await new FanoutBench(options.Slice * 2).MeasureAsync(folders.New(), replicas));
            terminal.Interrupted.ThrowIfCancellationRequested();
        }

        view.WriteFanout(fanout);
        var recoveries = new List<RecoveryTime>();
        for (int entries = ShortestLog; entries <= options.EntriesMax; entries *= LogGrowth)
        {
            recoveries.Add(await RecoveryBench.MeasureAsync(folders.New(), entries));
            terminal.Interrupted.ThrowIfCancellationRequested();
        }

        view.WriteRecoveries(recoveries);
        BenchView.WriteLoad(terminal);
    }

    private async Task MeasureWritesAsync(
        ClusterContender[] contenders, IReadOnlyList<ClusterContender> others, StorageFolders folders, ReplicationBenchView view)
    {
        var opened = new List<(string Name, IMeasuredCluster Cluster)>();
        try
        {
            foreach (ClusterContender contender in contenders)
            {
                opened.Add((contender.Name, await contender.OpenAsync(folders.New())));
            }

            var bench = new WriteBench(options.Rounds, options.Slice, terminal.Interrupted);
            foreach (int clients in Clients.Where(clients => clients <= options.ClientsMax))
            {
                IReadOnlyList<WriteRate> rates = await bench.MeasureAsync(
                    [.. opened.Where((_, i) => clients <= contenders[i].ClientsMax)], clients);
                view.WriteRates(clients, rates, others, isLast: clients == Clients[^1]);
            }
        }
        finally
        {
            foreach ((_, IMeasuredCluster cluster) in opened)
            {
                await cluster.DisposeAsync();
            }

            folders.Clear();
        }
    }
}
