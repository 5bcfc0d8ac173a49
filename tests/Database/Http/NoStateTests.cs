using SimGraph.Http;
using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>A node or read replica that has applied nothing must not serve its empty graph as the cluster's state.</summary>
public sealed class NoStateTests
{
    private static readonly string[] Reads =
    [
        "GET /count", "GET /nodes", "GET /edges", "GET /nodes/4096", "GET /edges/4096", "GET /nodes/4096/neighbours",
        "GET /nodes/4096/traverse", "GET /scan", "GET /scan?at-least=1", "GET /labels", "GET /labels?at-least=1", "GET /indexes",
        "POST /query", "GET /export", "GET /export?format=graphml&at-least=1", "GET /changes",
    ];

    [Fact]
    public void A_node_that_restarts_without_a_quorum_refuses_reads_until_it_has_a_state() => HttpLab.Run(3, async lab =>
    {
        await lab.CreateAsync(1, 2, "kept");
        Array.ForEach(lab.Machines, static machine => machine.Crash());
        await lab.RestartAsync(1);
        await AssertReadsAreRefusedAsync(lab.Services[0], "quorum");

        await lab.RestartAsync(2);
        await lab.RestartAsync(3);
        await lab.UntilAsync(() => lab.Nodes[0].Graph!.NodeCount == 2 && lab.Nodes[0].Status.AppliedIndex > 0);
        Assert.Contains("\"kept\":2", (await lab.AskAsync(1, "GET", "/labels")).Text, StringComparison.Ordinal);
    });

    [Fact]
    public void A_member_that_the_cluster_refuses_answers_reads_with_the_refusal() => HttpLab.Run(3, async lab =>
    {
        await lab.CreateAsync(1, 2, "kept");
        await lab.DelayAsync(TimeSpan.FromSeconds(2));
        lab.Machines[2].Crash();
        lab.Machines[2].Wipe();
        await lab.RestartAsync(3);
        await lab.DelayAsync(TimeSpan.FromSeconds(5));
        await AssertReadsAreRefusedAsync(lab.Services[2], "member replace --id 3");
    });

    [Fact]
    public void A_node_that_restarts_without_a_quorum_serves_an_older_state_only_on_request() => HttpLab.Run(3, async lab =>
    {
        while (lab.Nodes[0].Status.Durable.Index == 0)
        {
            await lab.CreateAsync(1, 1, "kept");
        }

        Array.ForEach(lab.Machines, static machine => machine.Crash());
        await lab.RestartAsync(1);
        foreach (string target in (string[])["/labels", "/scan", "/export"])
        {
            Assert.Equal("not-current", (await lab.AskAsync(1, "GET", target)).Code);
            MemoryExchange answer = await lab.AskAsync(1, "GET", $"{target}?stale=true");
            Assert.Equal(200, answer.Status);
            Assert.Contains("kept", answer.Text, StringComparison.Ordinal);
        }
    });

    [Fact]
    public void A_read_replica_without_a_copy_refuses_reads() => Assert.Null(Worlds.Run(1, static async (world, _) =>
    {
        (Machine machine, IPlatform platform) = await Worlds.BootIdleAsync(world, "r1");
        var changes = new ChangeFeed(platform, new TaskScope(platform.Tasks, "changes"), applied: 0, new ChangeFeedOptions());
        var replica = new ReadReplica(platform, ClusterAround.Following("r1"));
        var service = new HttpService(platform, new FollowerParts(replica, changes), HttpLab.Options(1) with { Cluster = null });
        await replica.StartAsync(CancellationToken.None);
        await AssertReadsAreRefusedAsync(service, "copy of the state");
        await service.StopAsync();
        await replica.StopAsync();
        await changes.DisposeAsync();
        await machine.StopAsync(Worlds.StopTimeout);
    }).Violation);

    private static async Task AssertReadsAreRefusedAsync(HttpService service, string reason)
    {
        foreach (string read in Reads)
        {
            string[] words = read.Split(' ');
            var answer = new MemoryExchange(words[0], words[1], words[0] == "POST" ? """{"nodes":{}}""" : null);
            await service.ServeAsync(answer);
            Assert.Equal((read, 503, "no-state"), (read, answer.Status, answer.Code));
            Assert.Contains(reason, answer.Json.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }
    }
}
