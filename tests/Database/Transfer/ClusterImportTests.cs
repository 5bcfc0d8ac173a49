using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Replication;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

public sealed class ClusterImportTests
{
    private const int Nodes = 60;

    [Fact]
    public void An_import_survives_the_crash_of_the_leader() => SimulatedCluster.Run(3, static async cluster =>
    {
        int leader = await cluster.LeaderAsync();
        ImportFile file = TransferFiles.Of("nodes.csv", "id:ID\n" + string.Concat(Enumerable.Range(0, Nodes).Select(id => $"{id}\n")));
        await cluster.UseAsync(async (client, platform) =>
        {
            var options = new ClientOptions { Addresses = [.. cluster.Machines.Keys.Select(SimulatedCluster.AddressOf)] };
            GraphClient other = new(platform, options);
            var crash = new CrashOnce(() => cluster.Machines[leader].Crash());
            ImportSummary summary = await new GraphImporter(
                [new ClusterConnection(client), new ClusterConnection(other)], crash, batchOperations: 2)
                .ImportAsync([file], name: null, CancellationToken.None);
            await other.StopAsync();

            Assert.True(crash.HasHappened);
            Assert.Equal((Nodes, 0), (summary.Nodes, summary.Edges));

            // The extra node is the import record.
            Assert.Equal(new CountAnswer(Nodes + 1), await client.ReadAsync(new CountNodes(), CancellationToken.None));
        });
    });

    private sealed class CrashOnce(Action crash) : IProgress<ImportProgress>
    {
        public bool HasHappened { get; private set; }

        public void Report(ImportProgress value)
        {
            if (!HasHappened && !value.IsChecking && value.Nodes > Nodes / 2)
            {
                HasHappened = true;
                crash();
            }
        }
    }
}
