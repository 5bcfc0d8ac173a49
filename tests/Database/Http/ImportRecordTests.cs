using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>Import records appear only in responses to requests that select them explicitly.</summary>
public sealed class ImportRecordTests
{
    [Theory]
    [InlineData("/count", null, """{"nodes":1}""")]
    [InlineData("/count?label=simgraph-import", null, """{"nodes":1}""")]
    [InlineData("/nodes", null, """{"nodes":["TASK"]}""")]
    [InlineData("/nodes?limit=1", null, """{"nodes":[],"next":"/nodes?after=RECORD""")]
    [InlineData("/nodes?property=done&is=true", null, """{"nodes":["TASK"]}""")]
    [InlineData("/edges", null, """{"edges":["LOOP"]}""")]
    [InlineData("/scan", null, "\"results\":1,")]
    [InlineData("/labels", null, """{"task":1}""")]
    [InlineData("/query", """{"nodes":{}}""", "\"results\":1,")]
    [InlineData("/query", """{"nodes":{},"count":true}""", """{"count":1}""")]
    [InlineData("/query", """{"nodes":{"where":{"done":true}}}""", "\"results\":1,")]
    [InlineData("/query", """{"nodes":{},"algorithm":{"name":"page-rank"}}""", "\"rank\":1}")]
    [InlineData("/query", """{"edges":{},"count":true}""", """{"count":1}""")]
    [InlineData("/query", """{"nodes":{"label":"simgraph-import"}}""", """{"node":"RECORD",""")]
    public void Import_records_are_hidden_unless_requested(string target, string? query, string expected) => HttpLab.Run(1, async lab =>
    {
        await lab.AskAsync(1, "POST", "/import?format=csv&label=task", "done:boolean\ntrue\n");
        string task = await FindAsync(lab, "task");
        string record = await FindAsync(lab, "simgraph-import");
        await lab.AskAsync(1, "POST", "/commands", """{"operations":[{"define-index":{"of":"nodes","key":"done"}}]}""");

        // The record of an unfinished import has self-loops like these.
        foreach (string node in (string[])[task, record])
        {
            string loop = $$$"""{"create-edge":{"from":"{{{node}}}","to":"{{{node}}}","type":"lane-0"}}""";
            string guard = $$$"""{"remove-node-property":{"node":"{{{node}}}","key":"none"}}""";
            Assert.Equal(200, (await lab.AskAsync(1, "POST", "/commands", $$"""{"operations":[{{guard}},{{loop}}]}""")).Status);
        }

        string own = (await lab.AskAsync(1, "GET", $"/nodes/{task}/neighbours")).Json
            .GetProperty("neighbours")[0].GetProperty("edge").GetString()!;

        MemoryExchange answer = await lab.AskAsync(1, query is null ? "GET" : "POST", target, query);

        Assert.Contains(
            expected.Replace("TASK", task).Replace("RECORD", record).Replace("LOOP", own), answer.Text, StringComparison.Ordinal);
    });

    [Theory]
    [InlineData("/count", null, """{"nodes":2}""")]
    [InlineData("/nodes", null, ",\"MINE\"]")]
    [InlineData("/scan", null, "\"results\":2,")]
    [InlineData("/labels", null, """{"simgraph-import":1,"task":1}""")]
    [InlineData("/export", null, "\"nodes\":2,")]
    [InlineData("/query", """{"nodes":{}}""", "\"results\":2,")]
    [InlineData("/query", """{"nodes":{},"count":true}""", """{"count":2}""")]
    public void A_node_of_a_client_may_have_the_label_of_records(string target, string? query, string expected) => HttpLab.Run(
        1, async lab =>
        {
            await lab.AskAsync(1, "POST", "/import?format=csv&label=task", "done:boolean\ntrue\n");
            MemoryExchange mine = await lab.AskAsync(1, "POST", "/nodes", """{"labels":["simgraph-import"],"properties":{"import":"x"}}""");

            MemoryExchange answer = await lab.AskAsync(1, query is null ? "GET" : "POST", target, query);

            Assert.Contains(expected.Replace("MINE", mine.Json.GetProperty("node").GetString()), answer.Text, StringComparison.Ordinal);
        });

    private static async Task<string> FindAsync(HttpLab lab, string label) =>
        (await lab.AskAsync(1, "GET", $"/nodes?label={label}")).Json.GetProperty("nodes")[0].GetString()!;
}
