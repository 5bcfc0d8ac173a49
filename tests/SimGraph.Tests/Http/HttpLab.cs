using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Changes;
using SimGraph.Properties;
using SimGraph.Query;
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

/// <summary>Nodes n1, n2, … of a simulated cluster, each with its HTTP service, and requests to them.</summary>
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

    /// <summary>Each node has the index of its number less one here and below.</summary>
    public Machine[] Machines { get; }

    public ReplicaNode[] Nodes { get; }

    public HttpService[] Services { get; }

    public IPlatform[] Platforms { get; }

    /// <summary>The tokens that are valid now; null: requests need none.</summary>
    public AccessTokens? Tokens { get; private init; }

    /// <summary>The options of the services, for a cluster of so many.</summary>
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
    /// Runs a story when all nodes are ready; it must end without a violation, and nothing may be left when the nodes have stopped.
    /// </summary>
    public static RunResult Run(
        int size, Func<HttpLab, Task> story, Func<HttpOptions, HttpOptions>? configure = null, AccessTokens? tokens = null)
    {
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            var lab = new HttpLab(world, harness, size) { Tokens = tokens };
            for (int index = 0; index < size; index++)
            {
                lab.Machines[index] = world.AddMachine($"n{index + 1}", StrictMachines.Options);
                lab.Boot(index, (configure ?? (static options => options))(Options(size)));
            }

            await lab.UntilAsync(() => lab.Nodes.All(static node => node is { Status: { Leader: not null, AppliedIndex: > 0 } }));
            await story(lab);
            world.Network.HealAll();
            foreach (Machine machine in lab.Machines.Where(static machine => machine.IsOn))
            {
                await machine.StopAsync(Worlds.StopLimit);
            }
        });
        Assert.Null(result.Violation);
        return result;
    }

    /// <summary>Asks a node, and waits for the answer.</summary>
    public async Task<MemoryExchange> AskAsync(int node, string method, string target, string? body = null)
    {
        var exchange = new MemoryExchange(method, target, body);
        await Services[node - 1].ServeAsync(exchange);
        return exchange;
    }

    /// <summary>Creates nodes, all with one label, in one command; returns their ids.</summary>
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

    /// <summary>Starts a node whose machine is off, and waits until it runs.</summary>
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
            await using var changes = new ChangeFeed(
                platform, new TaskScope(platform.Tasks, "changes"), applied: 0, new ChangeFeedOptions { QueueMax = 4 });
            var node = new ReplicaNode(platform, ClusterAround.Options(index + 1, Machines.Length), new ChangeTap(changes));
            var scope = new TaskScope(platform.Tasks, "audit");
            AuditLog audit = await AuditLog.OpenAsync(platform, scope, new AuditOptions(), stop);
            var parts = new HttpParts(node, changes) { Audit = audit, Tokens = Tokens is { } tokens ? () => tokens : null };
            var service = new HttpService(platform, parts, options);
            (Nodes[index], Services[index], Platforms[index]) = (node, service, platform);
            await node.StartAsync(stop);
            await Worlds.UntilStoppedAsync(stop);
            await service.StopAsync();
            await audit.StopAsync();
            await node.StopAsync();
        });
    }
}
