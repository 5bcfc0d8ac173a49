using Xunit;

namespace SimGraph.Tests.Http;

public sealed class HttpUpsertTests
{
    private const string Define = """{"define-index":{"of":"nodes","key":"number"}}""";
    private const string Upsert = """{"upsert-node":{"label":"a","key":"number","value":0.0,"properties":{"seen":true}}}""";

    [Fact]
    public void Concurrent_upserts_create_one_node_and_the_change_feed_reports_its_id() => HttpLab.Run(3, async lab =>
    {
        await SendAsync(lab, Define);
        var changes = new MemoryExchange("GET", "/changes");
        Task following = lab.Services[0].ServeAsync(changes);
        await lab.UntilAsync(() => changes.Status == 200);
        const string Both = Upsert + """,{"add-label":{"node":"#0","label":"b"}}""";
        Task<MemoryExchange> other = SendAsync(lab, Both, node: 2);
        string[] answers = [(await SendAsync(lab, Both)).Text, (await other).Text];
        string id = Assert.Single((await lab.AskAsync(1, "GET", "/nodes?label=b")).Json.GetProperty("nodes").EnumerateArray()).ToString();
        Assert.Equal(
            [$$"""{"results":[{"created":"{{id}}"},{}]}""", $$"""{"results":[{"updated":"{{id}}"},{}]}"""],
            answers.Select(static answer => answer.Trim()).Order(StringComparer.Ordinal));

        await lab.UntilAsync(() => changes.Lines.Count(static line => line.Contains("upsert-node", StringComparison.Ordinal)) == 2);
        changes.HangUp();
        await following;
        Assert.Matches($$"""{"upsert-node":{"node":"{{id}}",.*"number".*"seen".*"created":true""", changes.Lines[^2]);
        Assert.Matches($$"""{"upsert-node":{"node":"{{id}}",.*"created":false.*"add-label":{"node":"{{id}}",""", changes.Lines[^1]);
    });

    [Fact]
    public void Refusals_name_their_cause() => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 1, "a");
        await lab.CreateAsync(1, 1, "a");
        Assert.Equal("no-such-index", (await SendAsync(lab, Upsert)).Code);
        await SendAsync(lab, Define);
        Assert.Equal("not-unique", (await SendAsync(lab, Upsert)).Code);
        Assert.Matches("deletes the node of an upsert", (await SendAsync(lab, Upsert + """,{"delete-node":{"node":"#0"}}""")).Text);
        Assert.Matches("different value", (await SendAsync(lab, Upsert.Replace("seen", "number", StringComparison.Ordinal))).Text);
        string longKey = Upsert.Replace("0.0", $"\"{new string('x', 65_536)}\"", StringComparison.Ordinal);
        Assert.Equal("too-large", (await SendAsync(lab, longKey)).Code);
    });

    private static Task<MemoryExchange> SendAsync(HttpLab lab, string operations, int node = 1) =>
        lab.AskAsync(node, "POST", "/commands", $$"""{"operations":[{{operations}}]}""");
}
