using System.Text.Json;
using Xunit;

namespace SimGraph.Tests.Http.Search;

public sealed class QueryRequestTests
{
    private const string DefineIndex = """{"operations":[{"define-index":{"of":"nodes","key":"number"}}]}""";

    private static readonly (string Query, string Reason)[] InvalidQueries =
    [
        ("{}", "lacks 'nodes'"),
        ("[]", "a query is an object"),
        ("""{"nodes":{},"edges":{}}""", "not both"),
        ("""{"nodes":{},"filter":{}}""",
            "a query has no 'filter'; it has algorithm, by, count, edges, explain, follow, limit, nearest, nodes"),
        ("""{"nodes":{},"nodes":{}}""", "has 'nodes' twice"),
        ("""{"nodes":{"type":"a"}}""", "'nodes' has no 'type'; it has label, where"),
        ("""{"edges":{"label":"a"}}""", "'edges' has no 'label'; it has type, where"),
        ("""{"nodes":"ada"}""", "'nodes' is an id such as"),
        ("""{"nodes":["1",true]}""", "'nodes' is an id such as"),
        ("""{"nodes":{"where":[]}}""", "'where' is an object"),
        ("""{"nodes":{"where":{"born":{"min":1}}}}""", "'born' in 'where': there is no kind 'min'"),
        ("""{"nodes":{"where":{"born":{"is":1,"from":1}}}}""", "'born' in 'where': it has several of 'is'"),
        ("""{"nodes":{"where":{"born":{"is":null}}}}""", "'born' in 'where': it has several of 'is'"),
        ("""{"nodes":{"where":{"born":{"from":1,"to":"a"}}}}""", "'born' in 'where': The bounds of a range are of different kinds"),
        ("""{"nodes":{"where":{"born":{"from":1,"until":2}}}}""", "'born' in 'where': a condition has no 'until'"),
        ("""{"nodes":{"where":{"born":null}}}""", "'born' in 'where': null is not a valid value"),
        ("""{"nodes":{"where":{"":1}}}""", "empty"),
        ($$$"""{"nodes":{"label":"{{{new string('l', 257)}}}"}}""", "the limit is 256"),
        ("""{"nodes":{},"follow":{"types":"a"}}""", "'follow' has no 'types'"),
        ("""{"nodes":{},"follow":{"direction":"up"}}""", "'direction' of 'follow' is \"out\" or \"in\" or \"both\", not \"up\""),
        ("""{"nodes":{},"follow":{"depth":0}}""", "'depth' is not a number from 1"),
        ("""{"nodes":{},"follow":[{},{"depth":1001}]}""", "'depth' is a number from 1 to 1000"),
        ("""{"edges":{},"follow":{}}""", "'follow' goes with 'nodes'"),
        ("""{"nodes":{},"paths":"all"}""", "'paths' needs one 'follow', with 'to'"),
        ("""{"nodes":{},"follow":{},"paths":"all"}""", "'paths' needs one 'follow', with 'to'"),
        ("""{"nodes":{},"follow":{"to":"1"},"paths":"some"}""", "'paths' of a query is \"shortest\" or \"all\", not \"some\""),
        ("""{"nodes":{},"follow":{"to":"1"},"paths":"all","sort":"a"}""", "'paths' does not go with 'sort'"),
        ("""{"nodes":{},"follow":{"to":"1"},"paths":"all","count":true}""", "'paths' does not go with 'count'"),
        ("""{"nodes":{},"by":["a","a"]}""", "'by' has a property twice"),
        ("""{"nodes":{},"sum":1}""", "'sum' is the name of a property"),
        ("""{"nodes":{},"count":1}""", "'count' of a query is not true or false"),
        ("""{"nodes":{},"by":"a","sort":"b"}""", "'sort' has 'b', and groups are sorted by 'count'"),
        ("""{"nodes":{},"sort":{"asc":"a"}}""", "'sort' lacks 'desc'"),
        ("""{"nodes":{},"algorithm":{}}""", "'algorithm' lacks 'name'"),
        ("""{"nodes":{},"algorithm":{"name":"bfs"}}""", "'bfs' needs 'from'"),
        ("""{"nodes":{},"algorithm":{"name":"components","weight":"w"}}""", "'algorithm' has no 'weight'"),
        ("""{"nodes":{},"algorithm":{"name":"page-rank","damping":1e400}}""", "'damping' is a number from 0 to 1"),
        ("""{"nodes":{},"algorithm":{"name":"page-rank","iterations":1001}}""", "'iterations' is a number from 1 to 1000"),
        ("""{"edges":{},"algorithm":{"name":"page-rank"}}""", "'algorithm' does not go with 'edges'"),
        ("""{"nodes":{},"nearest":{"property":"v","to":[1],"approximate":true}}""", "and a 'limit' of at most"),
        ("""{"nodes":{},"limit":0}""", "'limit' is not a number from 1"),
        ("""{"nodes":{},"nearest":{"property":"v"}}""", "'nearest' lacks 'to'"),
        ("""{"nodes":{},"nearest":{"property":"v","to":[0,0]}}""", "all its components are zero"),
        ("""{"nodes":{},"nearest":{"property":"v","to":["a"]}}""", "'to' is not an array of numbers"),
        ("""{"nodes":{},"nearest":{"property":"v","to":[1]},"sort":"a"}""", "'nearest' does not go with"),
    ];

    [Fact]
    public void An_invalid_query_is_refused_with_the_name_of_the_offending_member() => HttpLab.Run(1, async lab =>
    {
        foreach ((string query, string reason) in InvalidQueries)
        {
            MemoryExchange answer = await lab.AskAsync(1, "POST", "/query", query);
            Assert.Equal((query, 400, "bad-request"), (query, answer.Status, answer.Code));
            Assert.Contains(reason, answer.Json.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }
    });

    [Fact]
    public void A_plan_uses_an_index_that_has_fewer_elements_than_the_label() => HttpLab.Run(1, async lab =>
    {
        const string Query = """{"nodes":{"label":"a","where":{"number":{"from":3}}},"sort":"number","explain":true}""";
        await lab.CreateAsync(1, 9, "a");
        Assert.Equal(
            """[{"step":"label","on":["a"],"elements":9},{"step":"filter","on":["number"]},{"step":"sort","on":["number"]}]""",
            await PlanAsync(lab, Query));
        Assert.Equal(200, (await lab.AskAsync(1, "POST", "/commands", DefineIndex)).Status);
        Assert.Equal(
            """[{"step":"index","on":["number"],"elements":6},{"step":"filter","on":["a"]},{"step":"sort","on":["number"]}]""",
            await PlanAsync(lab, Query));
        Assert.Equal(
            """[{"step":"label","on":["a"],"elements":9},{"step":"filter","on":["number"]},{"step":"sort","on":["number"]}]""",
            await PlanAsync(lab, Query.Replace("3", "0", StringComparison.Ordinal)));
        Assert.Equal(
            """[{"step":"counter","on":["a"],"elements":1}]""",
            await PlanAsync(lab, """{"nodes":{"label":"a"},"count":true,"explain":true}"""));
    });

    [Theory]
    [InlineData("""{"nodes":{"label":"a","where":{"number":9}}}""", "reads more than 8 elements")]
    [InlineData("""{"nodes":{},"by":"number"}""", "reads more than 8 elements")]
    public void A_query_that_reads_too_much_is_refused(string query, string reason) => HttpLab.Run(
        1,
        async lab =>
        {
            await lab.CreateAsync(1, 9, "a");
            MemoryExchange answer = await lab.AskAsync(1, "POST", "/query", query);
            Assert.Equal((422, "query-limit"), (answer.Status, answer.Code));
            Assert.Contains(reason, answer.Json.GetProperty("detail").GetString(), StringComparison.Ordinal);
        },
        options => options with { Queries = options.Queries with { ReadMax = 8 } });

    [Theory]
    [InlineData("""{"nodes":{},"sort":"number"}""")]
    [InlineData("""{"nodes":{},"by":"number"}""")]
    public void A_query_that_needs_too_much_memory_is_refused_unless_it_has_a_limit(string query) => HttpLab.Run(
        1,
        async lab =>
        {
            await lab.CreateAsync(1, 9, "a");
            Assert.Equal("query-limit", (await lab.AskAsync(1, "POST", "/query", query)).Code);
            MemoryExchange least = await lab.AskAsync(1, "POST", "/query", """{"nodes":{},"sort":{"desc":"number"},"limit":1}""");
            Assert.Contains("\"number\":{\"int64\":8}", Assert.Single(least.Lines[..^1]), StringComparison.Ordinal);
        },
        options => options with { Queries = options.Queries with { MemoryMax = 600 } });

    [Theory]
    [InlineData("""{"nodes":{},"sum":"number"}""")]
    [InlineData("""{"nodes":{},"by":"number","sum":["other","number"],"limit":1}""")]
    public void A_sum_over_a_text_is_refused_unless_a_range_leaves_it_out(string query) => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 4, "a");
        await lab.AskAsync(1, "POST", "/nodes", """{"properties":{"number":"900"}}""");
        MemoryExchange refused = await lab.AskAsync(1, "POST", "/query", query);
        Assert.Equal((422, "wrong-type"), (refused.Status, refused.Code));
        MemoryExchange numbers = await lab.AskAsync(1, "POST", "/query", """{"nodes":{"where":{"number":{"from":0}}},"sum":"number"}""");
        Assert.Equal("""{"count":4,"sum":{"number":{"int64":6}}}""", numbers.Lines[0]);
    });

    [Theory]
    [InlineData("1.7e308")]
    [InlineData("9223372036854775807")]
    public void A_sum_that_overflows_is_refused(string value) => HttpLab.Run(1, async lab =>
    {
        string node = $$$"""{"properties":{"x":{{{value}}}}}""";
        await lab.AskAsync(1, "POST", "/nodes", node);
        await lab.AskAsync(1, "POST", "/nodes", node);
        Assert.Equal("query-limit", (await lab.AskAsync(1, "POST", "/query", """{"nodes":{},"sum":"x"}""")).Code);
    });

    [Fact]
    public void A_truncated_response_reports_the_error_in_its_last_line() => HttpLab.Run(
        1,
        async lab =>
        {
            await lab.CreateAsync(1, 100, "a");
            var slow = new MemoryExchange("POST", "/query", """{"nodes":{"label":"a"}}""");
            await lab.Services[0].ServeAsync(slow.Slowly(lab.Platforms[0], TimeSpan.FromMilliseconds(500)));
            Assert.Equal(200, slow.Status);
            JsonElement last = JsonElement.Parse(slow.Lines[^1]);
            Assert.Equal("time-limit", last.GetProperty("error").GetProperty("code").GetString());
        });

    [Fact]
    public void A_query_waits_for_the_requested_index_and_is_not_audited() => HttpLab.Run(2, async lab =>
    {
        string[] nodes = await lab.CreateAsync(1, 3, "a");
        ulong index = ulong.Parse(nodes[0], System.Globalization.CultureInfo.InvariantCulture) / 4096;
        MemoryExchange answer = await lab.AskAsync(2, "POST", $"/query?at-least={index}", """{"nodes":{"label":"a"},"count":true}""");
        Assert.Equal("{\"count\":3}", answer.Lines[0]);
        Assert.True(JsonElement.Parse(answer.Lines[1]).GetProperty("end").GetProperty("index").GetUInt64() >= index);
        Assert.Equal(string.Empty, (await lab.AskAsync(2, "GET", "/audit")).Text);
    });

    [Fact]
    public void The_nearest_vectors_come_first() => HttpLab.Run(1, async lab =>
    {
        foreach (string vector in new[] { "[0,1]", "[1,0.1]", "[1]", "[2,2]" })
        {
            await lab.AskAsync(1, "POST", "/nodes", $$$$"""{"properties":{"v":{"vector":{{{{vector}}}}}}}""");
        }

        MemoryExchange answer = await lab.AskAsync(1, "POST", "/query", """{"nodes":{},"nearest":{"property":"v","to":[1,0]}}""");
        Assert.Equal(["[1,0.1]", "[2,2]", "[0,1]"], answer.Lines[..^1].Select(static line => JsonElement.Parse(line)
            .GetProperty("properties").GetProperty("v").GetProperty("vector").GetRawText()));
        Assert.EndsWith(",\"distance\":1}", answer.Lines[2], StringComparison.Ordinal);
    });

    private static async Task<string> PlanAsync(HttpLab lab, string query)
    {
        MemoryExchange answer = await lab.AskAsync(1, "POST", "/query", query);
        Assert.Equal(200, answer.Status);
        return answer.Json.GetProperty("plan").GetRawText();
    }
}
