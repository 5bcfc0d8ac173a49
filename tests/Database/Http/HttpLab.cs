using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Changes;
using SimGraph.Properties;
using SimGraph.Properties.Cluster.Workloads.Http;
using SimGraph.Query;
using SimGraph.Replication.Access;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>A simulated cluster of nodes n1, n2, …, each with an HTTP service, and helpers that send requests to them.</summary>
internal sealed class HttpLab
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);
    private readonly IPlatform _harness;

    private HttpLab(World world, IPlatform harness, int size)
    {
        World = world;
        _harness = harness;
        Machines = new Machine[size];
        Nodes = new ReplicaNode[size];
        Services = new HttpService[size];
        Platforms = new IPlatform[size];
    }

    public World World { get; }

    /// <summary>Indexed by node number minus one, as are the arrays below.</summary>
    public Machine[] Machines { get; }

    public ReplicaNode[] Nodes { get; }

    public HttpService[] Services { get; }

    public IPlatform[] Platforms { get; }

    /// <summary>The valid tokens, or null if requests need no token.</summary>
    public AccessTokens? Tokens { get; set; }

    /// <summary>The member key with which a node starts.</summary>
    public Func<int, MemberKey> KeyOf { get; set; } = static _ => MemberKey.None;

    /// <summary>For clients.</summary>
    public IPlatform Outside => _harness;

    private Func<ReplicaOptions, ReplicaOptions> ConfigureNode { get; init; } = static options => options;

    public static HttpOptions Options(int members) => new()
    {
        Cluster = ClusterAround.Client(members),
        RequestLimit = TimeSpan.FromSeconds(3),
        DrainLimit = TimeSpan.FromSeconds(1),
        StopLimit = TimeSpan.FromSeconds(1),
        ClientsMax = 2,
        Workers = new() { Workers = 2 },
        Queries = new() { PageSize = 4, Stream = new() { Capacity = 4 } },
    };

    /// <summary>
    /// Runs the test once all nodes are ready. The run must end without a violation, and nothing may leak after the nodes stop.
    /// </summary>
    public static RunResult Run(
        int size, Func<HttpLab, Task> test, Func<HttpOptions, HttpOptions>? configure = null, AccessTokens? tokens = null,
        Func<ReplicaOptions, ReplicaOptions>? configureNode = null)
    {
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            var lab = new HttpLab(world, harness, size) { Tokens = tokens, ConfigureNode = configureNode ?? (static options => options) };
            lab.KeyOf = _ => tokens is null ? MemberKey.None : HttpTokens.Key;
            for (int index = 0; index < size; index++)
            {
                lab.Machines[index] = world.AddMachine($"n{index + 1}", StrictMachines.Options);
                lab.Boot(index, (configure ?? (static options => options))(Options(size)));
            }

            await lab.UntilAsync(() => lab.Nodes.All(static node => node is { Status: { Leader: not null, AppliedIndex: > 0 } }));
            await test(lab);
            world.Network.HealAll();
            foreach (Machine machine in lab.Machines.Where(static machine => machine.IsOn))
            {
                await machine.StopAsync(Worlds.StopTimeout);
            }
        });
        Assert.Null(result.Violation);
        return result;
    }

    public async Task<MemoryExchange> AskAsync(int node, string method, string target, string? body = null)
    {
        var exchange = new MemoryExchange(method, target, body);
        await Services[node - 1].ServeAsync(exchange);
        return exchange;
    }

    /// <summary>Creates graph nodes with the same label in one command, and returns their ids.</summary>
    public async Task<string[]> CreateAsync(int node, int count, string label)
    {
        string operations = string.Join(
            ',', Enumerable.Range(0, count)
                .Select(number => $$$$"""{"create-node":{"labels":["{{{{label}}}}"],"properties":{"number":{{{{number}}}}}}}"""));
        MemoryExchange answer = await AskAsync(node, "POST", "/commands", $$"""{"operations":[{{operations}}]}""");
        Assert.Equal(200, answer.Status);
        return [
            .. answer.Json.GetProperty("results").EnumerateArray().Select(static result => result.GetProperty("created").GetString()!)];
    }

    public async Task UntilAsync(Func<bool> condition)
    {
        while (!condition())
        {
            await DelayAsync(PollInterval);
        }
    }

    public Task DelayAsync(TimeSpan delay) => _harness.Clock.DelayAsync(delay, CancellationToken.None);

    /// <summary>Boots a node whose machine is off, and waits until the node is running.</summary>
    public async Task RestartAsync(int node)
    {
        ReplicaNode before = Nodes[node - 1];
        Boot(node - 1, Options(Machines.Length));
        await UntilAsync(() => Nodes[node - 1] != before && Nodes[node - 1].Status.Membership is not null);
    }

    private void Boot(int index, HttpOptions options)
    {
        Machines[index].Boot(async (platform, stop) =>
        {
            await using var feedScope = new TaskScope(platform.Tasks, "changes");
            await using var changes = new ChangeFeed(platform, feedScope, applied: 0, new ChangeFeedOptions { QueueMax = 4 });
            var node = new ReplicaNode(platform, ConfigureNode(ClusterAround.Options(index + 1, Machines.Length)), new ChangeTap(changes))
                .TellToFound(CancellationToken.None);
            await using var scope = new TaskScope(platform.Tasks, "audit");
            AuditLog audit = await AuditLog.OpenAsync(platform, scope, new AuditOptions(), stop);
            var parts = new HttpParts(node, changes) { Audit = audit, Tokens = Tokens is null ? null : () => Tokens };
            var service = new HttpService(NodePortGuard.Protect(platform, parts, KeyOf(index + 1)), parts, options);
            (Nodes[index], Services[index], Platforms[index]) = (node, service, platform);
            await node.StartAsync(stop);
            await Worlds.UntilStoppedAsync(stop);
            await service.StopAsync();
            await audit.StopAsync();
            await node.StopAsync();
        });
    }
}
