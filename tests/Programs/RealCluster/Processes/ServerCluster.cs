using System.Globalization;
using SimGraph.RealCluster.Proxy;
using SimGraph.Runtime.Network;

namespace SimGraph.RealCluster.Processes;

/// <summary>The server processes and the proxy between them.</summary>
internal sealed class ServerCluster : IAsyncDisposable
{
    private const string Host = "127.0.0.1";
    private const int HeartbeatsPerTimeout = 5;

    private readonly RealClusterOptions _options;
    private readonly int[] _spare;

    private ServerCluster(
        RealClusterOptions options, IReadOnlyList<int> ports, FaultProxy proxy, IReadOnlyList<ServerNode> nodes, string folder)
    {
        _options = options;
        _spare = [.. ports.Skip(options.Nodes)];
        Ports = [.. ports.Take(options.Nodes)];
        Proxy = proxy;
        Nodes = nodes;
        Folder = folder;
    }

    /// <summary>The nodes' listening ports. Until the nodes move, the proxy forwards to these ports.</summary>
    public IReadOnlyList<int> Ports { get; private set; }

    /// <summary>True once the nodes have new addresses, where members and clients reach them without the proxy.</summary>
    public bool HasMoved { get; private set; }

    public FaultProxy Proxy { get; }

    public IReadOnlyList<ServerNode> Nodes { get; }

    /// <summary>Holds each node's data folder and log file.</summary>
    public string Folder { get; }

    /// <summary>The addresses that clients try: the nodes' current addresses, and their addresses after a move.</summary>
    public IEnumerable<NetworkAddress> ClientAddresses =>
        Nodes.Select(node => AddressOf(node.Number))
            .Concat(_options.Repairs ? _spare.Select(static port => new NetworkAddress(Host, port)) : [])
            .Distinct();

    /// <summary>The node that reported leadership in the highest term; null if that node is down.</summary>
    public ServerNode? Leader =>
        Nodes.Where(static node => node.LedTerm > 0).MaxBy(static node => node.LedTerm) is { IsUp: true } leader ? leader : null;

    /// <summary>Starts all nodes and waits until they listen.</summary>
    public static async Task<ServerCluster> StartAsync(RealClusterOptions options, string folder)
    {
        IReadOnlyList<int> ports = LoopbackPorts.Free(2 * options.Nodes);
        var proxy = new FaultProxy([.. ports.Take(options.Nodes)], [.. ports.Skip(options.Nodes)]);
        ServerNode[] nodes =
        [
            .. Enumerable.Range(1, options.Nodes).Select(node => new ServerNode(
                node, Arguments(node, options, ports, proxy, FolderOf(folder, node)),
                Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"node-{node}.log")))),
        ];
        var cluster = new ServerCluster(options, ports, proxy, nodes, folder);
        try
        {
            await Task.WhenAll(nodes.Select(static node => node.StartAsync()));
            await ServerProgram.RunAsync(
                ["init", "--from", $"{cluster.AddressOf(1)}"], exitCode: 0, "the cluster exists", options.RecoveryTimeout,
                CancellationToken.None);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>The address at which members and clients reach a node.</summary>
    public NetworkAddress AddressOf(int node) => new(Host, HasMoved ? Ports[node - 1] : Proxy.PortOf(FaultProxy.Clients, node));

    /// <summary>Stops all nodes and restarts them with new addresses on their command lines.</summary>
    public async Task MoveAsync()
    {
        foreach (ServerNode node in Nodes)
        {
            if (await node.TerminateAsync(_options.StopTimeout) is not 0)
            {
                throw new ClusterFailureException($"node {node.Number} did not stop cleanly:\n{node.LastLines}");
            }
        }

        Ports = _spare;
        HasMoved = true;
        foreach (ServerNode node in Nodes)
        {
            node.Arguments =
            [
                .. Common(node.Number, _options, FolderOf(node.Number)),
                .. Nodes.SelectMany(member => new[] { "--member", $"{Text(member.Number)}={AddressOf(member.Number)}" }),
            ];
        }

        await Task.WhenAll(Nodes.Select(static node => node.StartAsync()));
    }

    public string FolderOf(int node) => FolderOf(Folder, node);

    public async ValueTask DisposeAsync()
    {
        foreach (ServerNode node in Nodes)
        {
            node.Dispose();
        }

        await Proxy.DisposeAsync();
    }

    private static string FolderOf(string folder, int node) =>
        Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"node-{node}"));

    // Member addresses are the proxy's client ports, because nodes pass these addresses to clients. A node dials each peer through a
    // dedicated proxy listener.
    private static List<string> Arguments(int node, RealClusterOptions options, IReadOnlyList<int> ports, FaultProxy proxy, string data)
    {
        List<string> arguments = [.. Common(node, options, data), "--listen", $"{Host}:{Text(ports[node - 1])}"];
        for (int member = 1; member <= options.Nodes; member++)
        {
            arguments.AddRange(["--member", $"{Text(member)}={Host}:{Text(proxy.PortOf(FaultProxy.Clients, member))}"]);
            if (member != node)
            {
                arguments.AddRange(["--dial", $"{Text(member)}={Host}:{Text(proxy.PortOf(node, member))}"]);
            }
        }

        return arguments;
    }

    private static string[] Common(int node, RealClusterOptions options, string data) =>
    [
        "--id", Text(node), "--data", data,
        "--heartbeat-ms", Text((int)options.ElectionTimeout.TotalMilliseconds / HeartbeatsPerTimeout),
        "--election-timeout-ms", Text((int)options.ElectionTimeout.TotalMilliseconds),
    ];

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
