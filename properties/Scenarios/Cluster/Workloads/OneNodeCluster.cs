using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Storage;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>A second cluster, which a workload runs inside one of its processes to play an error of an operator.</summary>
/// <param name="name">The name of the cluster.</param>
/// <param name="address">The address of its only node.</param>
internal sealed class OneNodeCluster(string name, NetworkAddress address)
{
    private const int FileBytesMax = 1 << 24;
    private static readonly NodeId Self = new(1);

    public ImmutableSortedDictionary<NodeId, NetworkAddress> Members =>
        ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(Self, address);

    public ClientOptions Client => new() { Addresses = [address], ClusterId = name };

    public ReplicaOptions OptionsIn(string folder) => new()
    {
        Self = Self,
        Members = Members,
        ClusterId = name,
        LogDirectory = $"{folder}/log",
        State = new() { Tree = new() { Folder = $"{folder}/state" } },
    };

    /// <summary>Runs the node and a client for as long as the work lasts. A folder that has a cluster must keep it.</summary>
    public async Task ServeAsync(IPlatform platform, ReplicaNode node, Func<GraphClient, Task> work, CancellationToken stop)
    {
        var client = new GraphClient(platform, Client);
        var administrator = new ClusterAdministrator(platform, Client);
        try
        {
            await node.StartAsync(stop);
            await administrator.FoundAsync(stop);
            await work(client);
        }
        finally
        {
            await administrator.StopAsync();
            await client.StopAsync();
            await node.StopAsync();
        }
    }

    /// <summary>Copies the data folder of a stopped node.</summary>
    public static async Task CopyAsync(IDisk disk, string from, string to, CancellationToken stop)
    {
        foreach (string part in (string[])["", "/log", "/state"])
        {
            await disk.CreateDirectoryAsync(to + part, stop);
            foreach (string file in await disk.ListAsync(from + part, stop))
            {
                if (await SmallFile.ReadAsync(disk, $"{from}{part}/{file}", FileBytesMax, stop) is { } content)
                {
                    await SmallFile.ReplaceAsync(disk, $"{to}{part}/{file}", content, stop);
                }
            }
        }
    }
}
