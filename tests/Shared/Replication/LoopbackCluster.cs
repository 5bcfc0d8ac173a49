using System.Collections.Immutable;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>Nodes in this process, over real sockets and in a temporary folder.</summary>
internal sealed class LoopbackCluster : IAsyncDisposable
{
    private static readonly PortReservations Ports = new();

    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly SortedDictionary<int, ReplicaNode> _nodes = [];
    private readonly List<GraphClient> _clients = [];

    private readonly List<ClusterAdministrator> _administrators = [];
    private readonly int _founders;

    /// <param name="size">The number of nodes that get an address.</param>
    /// <param name="founders">The number of initial members; the other nodes wait to be added. Zero means all nodes.</param>
    public LoopbackCluster(int size, int founders = 0)
    {
        _founders = founders == 0 ? size : founders;
        ImmutableSortedDictionary<NodeId, NetworkAddress>.Builder members =
            ImmutableSortedDictionary.CreateBuilder<NodeId, NetworkAddress>();
        int node = 0;
        foreach (int port in FreePorts(size))
        {
            members.Add(new NodeId(++node), new NetworkAddress("127.0.0.1", port));
        }

        Members = members.ToImmutable();
    }

    public ImmutableSortedDictionary<NodeId, NetworkAddress> Members { get; }

    public IReadOnlyDictionary<int, ReplicaNode> Nodes => _nodes;

    public double? LeaseDriftBound { get; init; }

    public ReplicaOptions Options(int node) => new()
    {
        Self = new NodeId(node),
        Members = node <= _founders
            ? Members.Where(member => member.Key.Value <= _founders).ToImmutableSortedDictionary()
            : ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty,
        AdvertisedAddress = Members.GetValueOrDefault(new NodeId(node)),
        LeaseDriftBound = LeaseDriftBound,
        HeartbeatInterval = TimeSpan.FromMilliseconds(50),
        ElectionTimeout = TimeSpan.FromMilliseconds(300),
        AcknowledgeAllLimit = RealTime.NoTimeout,
        StopLimit = RealTime.NoTimeout,
        FlushEntries = 10,
        SnapshotChunkBytes = 100,
    };

    /// <summary>Creates the network of a node, or of the clients for node 0. The default is real sockets.</summary>
    public Func<int, INetwork> NetworkOf { get; init; } = static _ => new SocketNetwork();

    public IPlatform Platform(int node) => new ProductionPlatform(
        $"node-{node}", NetworkOf(node), new FileSystemDisk(Path.Combine(_directory, $"node-{node}")), NullLoggerFactory.Instance);

    /// <summary>Creates a node's platform with a wrapper around its disk.</summary>
    public IPlatform Platform(int node, Func<IDisk, IDisk> around) => new ProductionPlatform(
        $"node-{node}", new SocketNetwork(), around(Platform(node).Disk), NullLoggerFactory.Instance);

    public async Task<ReplicaNode> StartAsync(int node, IReplicaObserver? observer = null, IPlatform? platform = null)
    {
        var started = new ReplicaNode(platform ?? Platform(node), Options(node), observer).TellToFound();
        _nodes[node] = started;
        await started.StartAsync(TestContext.Current.CancellationToken);
        return started;
    }

    public async Task StopAsync(int node)
    {
        await _nodes[node].StopAsync();
        _nodes.Remove(node);
    }

    public async Task StopAllAsync()
    {
        await Task.WhenAll(_nodes.Values.Select(node => node.StopAsync()).ToArray());
        _nodes.Clear();
    }

    public GraphClient Client(string clusterId = "simgraph")
    {
        var client = new GraphClient(Platform(0), ClientOptions(clusterId));
        _clients.Add(client);
        return client;
    }

    public ClusterAdministrator Administrator()
    {
        var administrator = new ClusterAdministrator(Platform(0), ClientOptions("simgraph"));
        _administrators.Add(administrator);
        return administrator;
    }

    private ClientOptions ClientOptions(string clusterId) => new()
    {
        Addresses = [.. Members.Values],
        ClusterId = clusterId,
        OperationLimit = RealTime.NoTimeout,
    };

    /// <summary>
    /// Returns the leader. Leadership can change often on a busy machine, so this queries the cluster until a leader exists.
    /// </summary>
    public async Task<int> LeaderAsync(GraphClient client)
    {
        while (true)
        {
            KeyValuePair<int, ReplicaNode>[] leaders = [.. _nodes.Where(node => node.Value.Status.Role == ConsensusRole.Leader)];
            if (leaders.Length > 0)
            {
                return leaders.MaxBy(node => node.Value.Status.Term).Key;
            }

            await client.ReadAsync(new CountNodes(), TestContext.Current.CancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (GraphClient client in _clients)
        {
            await client.StopAsync();
        }

        foreach (ClusterAdministrator administrator in _administrators)
        {
            await administrator.StopAsync();
        }

        await StopAllAsync();
        Directory.Delete(_directory, recursive: true);
    }

    /// <summary>Returns free ports that no other test gets, however long a node takes to start.</summary>
    public static List<int> FreePorts(int count) => Ports.Take(count);
}
