// Changes that exceed the limits of an ordinary command: a deletion is still atomic, and an index is built in steps.

using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class HttpLargeChangesTests
{
    private const string DefineIndex = """{"operations":[{"define-index":{"of":"nodes","key":"number"}}]}""";

    [Theory]
    [InlineData("default")]
    [InlineData("asynchronous")]
    public void A_node_is_deleted_at_once_however_many_edges_it_has(string acknowledgement) => HttpLab.Run(1, async lab =>
    {
        await lab.AskAsync(1, "POST", "/commands", """{"operations":[{"define-index":{"of":"edges","key":"weight"}}]}""");
        string[] nodes = await lab.CreateAsync(1, 2, "a");
        await ConnectAsync(lab, nodes[0], nodes[1], GraphLimits.SideEffectsPerCommandMax / 2);
        await ConnectAsync(lab, nodes[1], nodes[0], GraphLimits.SideEffectsPerCommandMax / 2);
        await ConnectAsync(lab, nodes[0], nodes[0], 1);
        await ConnectAsync(lab, nodes[1], nodes[1], 1);
        GraphStore graph = lab.Nodes[0].Graph!;
        long before = graph.EdgeCount;
        Task<MemoryExchange> deleting = lab.AskAsync(1, "DELETE", $"/nodes/{nodes[0]}?acknowledgement={acknowledgement}");
        while (!deleting.IsCompleted)
        {
            Assert.Contains((graph.NodeCount, graph.EdgeCount), (ValueTuple<long, long>[])[(2, before), (1, 1)]);
            await lab.DelayAsync(TimeSpan.FromMicroseconds(100));
        }

        Assert.Equal(204, (await deleting).Status);
        Assert.Equal("no-such-node", (await lab.AskAsync(1, "GET", $"/nodes/{nodes[0]}")).Code);
        Assert.Single((await lab.AskAsync(1, "GET", "/edges?property=weight&is=1")).Json.GetProperty("edges").EnumerateArray());
        using var live = new CancellationTokenSource();
        Assert.Empty((await graph.VerifyAsync(live.Token)).Problems);
    });

    [Theory]
    [InlineData("", 256, 744)]
    [InlineData("?limit=300", 300, 300)]
    public void Later_pages_of_neighbours_are_large_by_default(string query, int first, int second) => HttpLab.Run(1, async lab =>
    {
        string[] nodes = await lab.CreateAsync(1, 2, "a");
        await ConnectAsync(lab, nodes[0], nodes[1], 1000);
        MemoryExchange page = await lab.AskAsync(1, "GET", $"/nodes/{nodes[0]}/neighbours{query}");
        MemoryExchange next = await lab.AskAsync(1, "GET", page.Json.GetProperty("next").GetString()!);
        Assert.Equal((first, second), (CountOf(page), CountOf(next)));

        static int CountOf(MemoryExchange answer) => answer.Json.GetProperty("neighbours").GetArrayLength();
    });

    [Fact]
    public void An_index_is_defined_on_a_graph_of_any_size() => HttpLab.Run(1, async lab =>
    {
        string[] ids = await CreateManyAsync(lab);
        MemoryExchange defined = await lab.AskAsync(1, "POST", "/commands", DefineIndex);
        Assert.Equal((200, "{\"results\":[{}]}\n"), (defined.Status, defined.Text));
        string last = ids[GraphLimits.OperationsPerCommandMax - 1];
        Assert.Contains(last, (await lab.AskAsync(1, "GET", "/nodes?property=number&is=4095")).Text, StringComparison.Ordinal);
        Assert.Equal("index-exists", (await lab.AskAsync(1, "POST", "/commands", DefineIndex)).Code);
    });

    [Fact]
    public void A_failed_index_definition_leaves_no_index() => HttpLab.Run(1, async lab =>
    {
        await CreateManyAsync(lab);
        await lab.AskAsync(
            1, "POST", "/nodes", $$$$"""{"properties":{"number":"{{{{new string('x', GraphLimits.IndexedValueBytesMax + 1)}}}}"}}""");
        MemoryExchange refused = await lab.AskAsync(1, "POST", "/commands", DefineIndex);
        Assert.Equal((422, "too-large"), (refused.Status, refused.Code));
        Assert.Contains("more than 4096 bytes", refused.Json.GetProperty("detail").GetString(), StringComparison.Ordinal);
        string drop = DefineIndex.Replace("define", "drop", StringComparison.Ordinal);
        Assert.Equal("no-such-index", (await lab.AskAsync(1, "POST", "/commands", drop)).Code);
    });

    [Fact, Slow]
    public void An_interrupted_change_resumes_when_it_is_requested_again() => HttpLab.Run(2, async lab =>
    {
        await CreateManyAsync(lab);
        ulong before = lab.Nodes[0].Status.AppliedIndex;
        Task<MemoryExchange> pending = lab.AskAsync(1, "POST", "/commands", DefineIndex);
        while (lab.Nodes[0].Status.AppliedIndex < before + 3)
        {
            await lab.DelayAsync(TimeSpan.FromTicks(1000));
        }

        lab.World.Network.CutAll(lab.Machines[1]);
        MemoryExchange interrupted = await pending;
        Assert.Equal((503, "unfinished"), (interrupted.Status, interrupted.Code));
        Assert.Matches(
            """{"of":"nodes","key":"number","entries":[1-9]\d+,"finished":false,"built-to":"\d+"}""",
            (await lab.AskAsync(1, "GET", "/indexes?stale")).Text);

        lab.World.Network.HealAll();
        await lab.UntilAsync(() => lab.Nodes.All(static node => node.Status.Leader is not null));
        Assert.Equal("no-such-index", (await lab.AskAsync(1, "GET", "/nodes?property=number&is=1")).Code);
        Assert.Equal(200, (await lab.AskAsync(1, "POST", "/commands", DefineIndex)).Status);
        Assert.Contains("\"finished\":true}", (await lab.AskAsync(1, "GET", "/indexes")).Text, StringComparison.Ordinal);
        Assert.Equal(5, (await lab.AskAsync(1, "GET", "/nodes?property=number&is=1")).Json.GetProperty("nodes").GetArrayLength());
    });

    [Theory]
    [InlineData(1, """[{"of":"nodes","key":"number","entries":9,"finished":true}]""")]
    [InlineData(GraphLimits.IndexedValueBytesMax + 1, "[]")]
    public void The_next_leader_ends_an_abandoned_build(int valueBytes, string indexes) => HttpLab.Run(3, async lab =>
    {
        await lab.CreateAsync(1, 8, "a");
        await lab.AskAsync(1, "POST", "/nodes", $$$$"""{"properties":{"number":"{{{{new string('x', valueBytes)}}}}"}}""");
        int leader = lab.Nodes[0].Status.Leader!.Value.Value;
        int other = 1 + (leader % 3);
        lab.Machines[other % 3].Crash();

        // A write for all members now keeps the service's only client, so the build cannot take its second step.
        Task<MemoryExchange> building = lab.AskAsync(leader, "POST", "/commands?acknowledgement=quorum", DefineIndex);
        await lab.DelayAsync(TimeSpan.FromMicroseconds(500));
        Task<MemoryExchange> blocking = lab.AskAsync(leader, "POST", "/nodes?acknowledgement=all", "{}");
        Assert.Equal("unfinished", (await building).Code);
        await blocking;
        Assert.Contains("\"entries\":1,", (await lab.AskAsync(leader, "GET", "/indexes")).Text, StringComparison.Ordinal);

        lab.Machines[leader - 1].Crash();
        await lab.RestartAsync(1 + (other % 3));
        await lab.DelayAsync(TimeSpan.FromSeconds(20));
        Assert.Equal(indexes, (await lab.AskAsync(other, "GET", "/indexes")).Json.GetProperty("indexes").GetRawText());
    }, static options => options with { ForcedStepSize = 1, ClientsMax = 1 });

    private static async Task<string[]> CreateManyAsync(HttpLab lab)
    {
        var ids = new List<string>();
        for (int created = 0; created <= GraphLimits.SideEffectsPerCommandMax; created += GraphLimits.OperationsPerCommandMax)
        {
            ids.AddRange(await lab.CreateAsync(1, GraphLimits.OperationsPerCommandMax, "a"));
        }

        return [.. ids];
    }

    private static async Task ConnectAsync(HttpLab lab, string from, string to, int count)
    {
        string edge = $$$$"""{"create-edge":{"from":"{{{{from}}}}","to":"{{{{to}}}}","type":"t","properties":{"weight":1}}}""";
        for (; count > 0; count -= GraphLimits.OperationsPerCommandMax)
        {
            string operations = string.Join(',', Enumerable.Repeat(edge, Math.Min(count, GraphLimits.OperationsPerCommandMax)));
            Assert.Equal(200, (await lab.AskAsync(1, "POST", "/commands", $$"""{"operations":[{{operations}}]}""")).Status);
        }
    }
}
