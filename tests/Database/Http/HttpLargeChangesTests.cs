// Changes that are too large for one command are split into several, and can be interrupted in between.

using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class HttpLargeChangesTests
{
    private const string DefineIndex = """{"operations":[{"define-index":{"of":"nodes","key":"number"}}]}""";

    [Fact]
    public void A_node_is_deleted_however_many_edges_it_has() => HttpLab.Run(1, async lab =>
    {
        string[] nodes = await lab.CreateAsync(1, 2, "a");
        await ConnectAsync(lab, nodes[0], nodes[1], GraphLimits.SideEffectsPerCommandMax + 1);
        await ConnectAsync(lab, nodes[1], nodes[1], 1);
        Assert.Equal(204, (await lab.AskAsync(1, "DELETE", $"/nodes/{nodes[0]}")).Status);
        Assert.Equal("no-such-node", (await lab.AskAsync(1, "GET", $"/nodes/{nodes[0]}")).Code);
        Assert.Single((await lab.AskAsync(1, "GET", "/edges")).Json.GetProperty("edges").EnumerateArray());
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
            (await lab.AskAsync(1, "GET", "/indexes")).Text);

        lab.World.Network.HealAll();
        await lab.UntilAsync(() => lab.Nodes.All(static node => node.Status.Leader is not null));
        Assert.Equal("no-such-index", (await lab.AskAsync(1, "GET", "/nodes?property=number&is=1")).Code);
        Assert.Equal(200, (await lab.AskAsync(1, "POST", "/commands", DefineIndex)).Status);
        Assert.Contains("\"finished\":true}", (await lab.AskAsync(1, "GET", "/indexes")).Text, StringComparison.Ordinal);
        Assert.Equal(5, (await lab.AskAsync(1, "GET", "/nodes?property=number&is=1")).Json.GetProperty("nodes").GetArrayLength());
    });

    [Fact, Slow]
    public void A_deletion_that_exceeds_the_time_limit_does_not_claim_that_nothing_was_applied()
    {
        // Some limits end during a write, and others during the read of the next edge.
        for (int moment = 0; moment < 30; moment++)
        {
            TimeSpan limit = TimeSpan.FromMicroseconds(100_000 + (1_370 * moment));
            HttpLab.Run(2, DeleteUntilTheLimitAsync, options => options with { ForcedStepSize = 1, RequestLimit = limit });
        }
    }

    private static async Task DeleteUntilTheLimitAsync(HttpLab lab)
    {
        string[] nodes = await lab.CreateAsync(1, 2, "a");
        await ConnectAsync(lab, nodes[0], nodes[1], 200);
        MemoryExchange interrupted = await lab.AskAsync(1, "DELETE", $"/nodes/{nodes[0]}?acknowledgement=quorum");
        Assert.Equal((503, "unfinished"), (interrupted.Status, interrupted.Code));
    }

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
        string edge = $$$$"""{"create-edge":{"from":"{{{{from}}}}","to":"{{{{to}}}}","type":"t"}}""";
        for (; count > 0; count -= GraphLimits.OperationsPerCommandMax)
        {
            string operations = string.Join(',', Enumerable.Repeat(edge, Math.Min(count, GraphLimits.OperationsPerCommandMax)));
            Assert.Equal(200, (await lab.AskAsync(1, "POST", "/commands", $$"""{"operations":[{{operations}}]}""")).Status);
        }
    }
}
