using System.Collections.Immutable;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;

namespace SimGraph.Tests.Server;

/// <summary>Founds a cluster of one node in this process, which saves most tests the seconds and the credentials of <c>init</c>.</summary>
internal static class FoundedFolder
{
    /// <summary>Returns the folder. One that exists stays as it is.</summary>
    public static string At(string folder, NetworkAddress member, string cluster = "simgraph")
    {
        if (!Directory.Exists(folder))
        {
#pragma warning disable VSTHRD002 // Tests need the folder where they build a command line, which is synchronous.
            Task.Run(() => FoundAsync(folder, member, cluster)).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        }

        return folder;
    }

    private static async Task FoundAsync(string folder, NetworkAddress member, string cluster)
    {
        var self = new NodeId(1);
        var platform = new ProductionPlatform("founder", new SocketNetwork(), new FileSystemDisk(folder), NullLoggerFactory.Instance);
        var options = new ReplicaOptions
        {
            Self = self,
            Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(self, member),
            ListenAddress = member with { Port = 0 },
            ClusterId = cluster,
            HeartbeatInterval = TimeSpan.FromMilliseconds(10),
            StopLimit = RealTime.NoTimeout,
        };
        ReplicaNode node = new ReplicaNode(platform, options).TellToFound();
        await node.StartAsync(CancellationToken.None);
        await node.WaitUntilAppliedAsync(1, CancellationToken.None);
        await node.StopAsync();
    }
}
