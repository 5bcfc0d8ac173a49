using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;

namespace SimGraph.Tests.Replication;

/// <summary>A simulated cluster, with nodes on the machines n1, n2, … and each client on its own machine.</summary>
internal sealed class SimulatedCluster
{
    public static readonly TimeSpan ElectionTimeout = TimeSpan.FromMilliseconds(500);
    private const int Port = 7000;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);
    private readonly World _world;
    private readonly IPlatform _harness;
    private readonly SortedDictionary<int, Machine> _machines = [];
    private readonly SortedDictionary<int, ReplicaNode> _nodes = [];
    private readonly Func<ReplicaOptions, ReplicaOptions> _configure;
    private readonly int _founders;
    private IReadOnlyList<IReplicaObserver>? _observers;
    private int _clients;
    private CancellationTokenSource? _founding;

    private SimulatedCluster(World world, IPlatform harness, int size, int founders, Func<ReplicaOptions, ReplicaOptions>? configure)
    {
        _world = world;
        _harness = harness;
        _founders = founders;
        _configure = configure ?? (static options => options);
        for (int node = 1; node <= size; node++)
        {
            _machines.Add(node, world.AddMachine($"n{node}", StrictMachines.Options));
        }
    }

    public World World => _world;

    public IReadOnlyDictionary<int, Machine> Machines => _machines;

    public IReadOnlyDictionary<int, ReplicaNode> Nodes => _nodes;

    /// <summary>Boots the founding members, runs a test, and asserts that no violation occurred.</summary>
    /// <param name="size">The number of machines.</param>
    /// <param name="test">The test body. The nodes are stopped after it.</param>
    /// <param name="configure">Changes the options of the nodes.</param>
    /// <param name="founders">The number of initial members, or zero for all machines.</param>
    /// <param name="seed">The seed of the simulation.</param>
    /// <param name="chancePoints">Whether chance points may fire. One of them slows the state machine.</param>
    /// <param name="observers">One for each machine.</param>
    /// <param name="founds">Whether the nodes are told to found the cluster, until a node boots after the first commit.</param>
    /// <param name="violation">The name of a violation that must end the run instead.</param>
    public static RunResult Run(
        int size, Func<SimulatedCluster, Task> test, Func<ReplicaOptions, ReplicaOptions>? configure = null, int founders = 0,
        ulong seed = 1, bool chancePoints = true, IReadOnlyList<IReplicaObserver>? observers = null, bool founds = true,
        string? violation = null)
    {
        RunResult result = Worlds.Run(seed, async (world, harness) =>
        {
            var cluster = new SimulatedCluster(world, harness, size, founders == 0 ? size : founders, configure) { _observers = observers };
            using CancellationTokenSource? founding = cluster._founding = founds ? new() : null;
            for (int node = 1; node <= cluster._founders; node++)
            {
                cluster.Boot(node);
            }

            await test(cluster);
            world.Network.HealAll();
            foreach (Machine machine in cluster._machines.Values)
            {
                if (machine.IsOn)
                {
                    await machine.StopAsync(Worlds.StopTimeout);
                }
            }
        }, options => options with { ChancePoints = chancePoints });
        Xunit.Assert.True(result.Violation?.Name == violation, $"{result.Violation?.Name}: {result.Violation?.Message}");
        return result;
    }

    public static NetworkAddress AddressOf(int node) => new($"n{node}", Port);

    public void Boot(int node) => _machines[node].Boot(async (platform, stop) =>
    {
        var replica = new ReplicaNode(platform, _configure(Options(node)), _observers?[node - 1]);
        if (_nodes.Values.Any(static other => other.Status.CommitIndex > 0))
        {
            _founding?.Cancel();
        }

        _nodes[node] = _founding is null ? replica : replica.TellToFound(_founding.Token);
        await replica.StartAsync(stop);
        await Worlds.UntilStoppedAsync(stop);
        await replica.StopAsync();
    });

    /// <summary>Waits for a leader that has committed entries. If there are several, returns the one with the highest term.</summary>
    public async Task<int> LeaderAsync(params int[] among)
    {
        while (true)
        {
            KeyValuePair<int, ReplicaNode>[] leaders = [.. _nodes.Where(node =>
                (among.Length == 0 || among.Contains(node.Key)) && node.Value.Status is { Role: ConsensusRole.Leader, CommitIndex: > 0 })];
            if (leaders.Length > 0)
            {
                return leaders.MaxBy(node => node.Value.Status.Term).Key;
            }

            await DelayAsync(PollInterval);
        }
    }

    public async Task UntilAsync(Func<bool> condition)
    {
        while (!condition())
        {
            await DelayAsync(PollInterval);
        }
    }

    public Task DelayAsync(TimeSpan delay) => _harness.Clock.DelayAsync(delay, CancellationToken.None);

    /// <summary>Runs a client on a new machine and waits for it to finish.</summary>
    public async Task UseAsync(Func<GraphClient, IPlatform, Task> use, Func<ClientOptions, ClientOptions>? configure = null)
    {
        Machine machine = _world.AddMachine($"c{++_clients}", new MachineOptions());
        Incarnation process = machine.Boot(async (platform, _) =>
        {
            var options = new ClientOptions
            {
                Addresses = [.. _machines.Keys.Select(AddressOf)],
                OperationLimit = TimeSpan.FromSeconds(10),
            };
            var client = new GraphClient(platform, configure is null ? options : configure(options));
            await use(client, platform);
            await client.StopAsync();
        });
        await process.Exited;
    }

    /// <summary>Gives one node the order of <c>simgraph-server init</c>.</summary>
    public Task FoundAsync(int node) => AdministerAsync(
        static administrator => administrator.FoundAsync(CancellationToken.None),
        options => options with { Addresses = [AddressOf(node)] });

    public async Task AdministerAsync(Func<ClusterAdministrator, Task> use, Func<ClientOptions, ClientOptions>? configure = null)
    {
        Machine machine = _world.AddMachine($"op{++_clients}", new MachineOptions());
        Incarnation process = machine.Boot(async (platform, _) =>
        {
            var options = new ClientOptions { Addresses = [.. _machines.Keys.Select(AddressOf)] };
            var administrator = new ClusterAdministrator(platform, configure is null ? options : configure(options));
            await use(administrator);
            await administrator.StopAsync();
        });
        await process.Exited;
    }

    private ReplicaOptions Options(int node) => new()
    {
        Self = new NodeId(node),
        Members = node <= _founders
            ? Enumerable.Range(1, _founders).ToImmutableSortedDictionary(number => new NodeId(number), AddressOf)
            : ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty,
        AdvertisedAddress = AddressOf(node),
        HeartbeatInterval = ElectionTimeout / 5,
        ElectionTimeout = ElectionTimeout,
    };
}
