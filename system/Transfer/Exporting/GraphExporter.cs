// An export must reflect a single state of the cluster, but successive client queries each see a newer one. The exporter therefore takes a
// backup, restores it into its own folder, and reads that.

using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Lsm;

namespace SimGraph.Transfer.Exporting;

/// <summary>Exports the graph of a running cluster.</summary>
/// <param name="platform">A platform whose disk is an empty folder, which the caller deletes afterwards.</param>
internal sealed class GraphExporter(IPlatform platform)
{
    private const string BackupFolder = "backup";
    private const string RestoredCluster = "export";

    /// <summary>Writes the current state, or a slightly later one.</summary>
    /// <param name="addresses">The members to try, in order. The leader has every acknowledged write.</param>
    /// <param name="clusterId">Name of the cluster.</param>
    /// <param name="writer">Receives the graph.</param>
    /// <param name="cancellationToken">Cancels the export.</param>
    /// <exception cref="BackupException">No member provided a backup.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task<GraphContent> ExportAsync(
        ImmutableArray<NetworkAddress> addresses, string clusterId, GraphFileWriter writer, CancellationToken cancellationToken)
    {
        var options = new BackupOptions { Addresses = addresses, ClusterId = clusterId, Folder = BackupFolder };
        await new BackupTaker(platform, options).TakeAsync(cancellationToken);

        // This cluster is never started, so its address need not be reachable.
        var self = new NodeId(1);
        var restore = new RestoreOptions
        {
            ClusterId = clusterId == RestoredCluster ? $"{RestoredCluster}-2" : RestoredCluster,
            Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(self, new NetworkAddress("127.0.0.1", 1)),
        };
        await BackupRestore.RestoreAsync(platform, platform.Disk, BackupFolder, restore, cancellationToken);
        LsmOptions tree = restore.State.Tree with { Folder = DiskPath.Join(restore.FolderOf(self), restore.State.Tree.Folder) };
        return await ReadAsync(restore.State with { Tree = tree }, writer, cancellationToken);
    }

    private async Task<GraphContent> ReadAsync(StateMachineOptions options, GraphFileWriter writer, CancellationToken cancellationToken)
    {
        var scope = new TaskScope(platform.Tasks, "export");
        try
        {
            ReplicatedStateMachine state = await ReplicatedStateMachine.OpenAsync(platform, scope, options, cancellationToken);
            try
            {
                using LsmSnapshot snapshot = state.Graph.TakeSnapshot();
                return await new GraphScan(state.Graph, snapshot).WriteAsync(writer, cancellationToken);
            }
            finally
            {
                await state.StopAsync();
            }
        }
        finally
        {
            await scope.StopAsync();
        }
    }
}
