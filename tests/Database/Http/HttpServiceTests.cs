// Tests the HTTP service on simulated nodes: its responses, and how requests end when a client, a node or the cluster fails.

using System.Text.Json;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class HttpServiceTests
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(100);

    [Fact]
    public void A_write_to_one_node_is_visible_on_every_node() => HttpLab.Run(3, async lab =>
    {
        string ada = await CreateAsync(
            lab, 1, "/nodes", """{"labels":["person"],"properties":{"name":"Ada","born":1815,"height":1.6,"dead":true}}""");
        string charles = await CreateAsync(lab, 2, "/nodes", """{"labels":["person"]}""");
        string edge = await CreateAsync(
            lab, 3, "/edges",
            $$$$"""{"from":"{{{{ada}}}}","to":{{{{charles}}}},"type":"wrote to","properties":{"letters":{"int64s":[1,2]}}}""");

        for (int node = 1; node <= 3; node++)
        {
            Assert.Equal(
                $$$$"""{"node":"{{{{ada}}}}","labels":["person"],"properties":{"born":{"int64":1815},"dead":{"boolean":true},"height":{"float64":1.6},"name":{"text":"Ada"}}}""" + "\n",
                (await lab.AskAsync(node, "GET", $"/nodes/{ada}")).Text);
            Assert.Equal(
                $$$$"""{"edge":"{{{{edge}}}}","from":"{{{{ada}}}}","to":"{{{{charles}}}}","type":"wrote to","properties":{"letters":{"int64s":[1,2]}}}""" + "\n",
                (await lab.AskAsync(node, "GET", $"/edges/{edge}")).Text);
            Assert.Equal(
                $$"""{"neighbours":[{"edge":"{{edge}}","type":"wrote to","node":"{{charles}}"}]}""" + "\n",
                (await lab.AskAsync(node, "GET", $"/nodes/{ada}/neighbours?type=wrote+to")).Text);
            Assert.Equal("{\"nodes\":2}\n", (await lab.AskAsync(node, "GET", "/count?label=person")).Text);
        }
    });

    [Fact]
    public void Properties_and_labels_are_changed_individually() => HttpLab.Run(1, async lab =>
    {
        string id = await CreateAsync(lab, 1, "/nodes", """{"labels":["a"],"properties":{"x":1}}""");
        Assert.Equal(204, (await lab.AskAsync(1, "PUT", $"/nodes/{id}/properties/a%2Fb%20c", "\"text\"")).Status);
        Assert.Equal(204, (await lab.AskAsync(1, "DELETE", $"/nodes/{id}/properties/x")).Status);
        Assert.Equal(204, (await lab.AskAsync(1, "PUT", $"/nodes/{id}/labels/b")).Status);
        Assert.Equal(204, (await lab.AskAsync(1, "DELETE", $"/nodes/{id}/labels/a")).Status);
        Assert.Equal(
            $$$$"""{"node":"{{{{id}}}}","labels":["b"],"properties":{"a/b c":{"text":"text"}}}""" + "\n",
            (await lab.AskAsync(1, "GET", $"/nodes/{id}")).Text);
        Assert.Equal(204, (await lab.AskAsync(1, "DELETE", $"/nodes/{id}")).Status);
        Assert.Equal("no-such-node", (await lab.AskAsync(1, "GET", $"/nodes/{id}")).Code);
    });

    [Fact]
    public void Long_results_are_split_into_linked_pages() => HttpLab.Run(1, async lab =>
    {
        string[] ids = await lab.CreateAsync(1, 7, "many");
        Assert.Equal(
            200,
            (await lab.AskAsync(1, "POST", "/commands", """{"operations":[{"define-index":{"of":"nodes","key":"number"}}]}""")).Status);

        Assert.Equal(ids, await FollowAsync(lab, "/nodes?label=many&limit=3"));
        Assert.Equal(ids, await FollowAsync(lab, "/nodes?property=number&from=0&limit=2"));
        Assert.Equal(ids[2..5], await FollowAsync(lab, "/nodes?property=number&from=2&to=5&limit=1"));
        Assert.Equal([ids[4]], await FollowAsync(lab, "/nodes?property=number&is=4"));
        Assert.Empty(await FollowAsync(lab, $"/nodes?property=number&is=4&after={ids[4]}"));
    });

    [Fact]
    public void Whole_graph_queries_read_one_snapshot_and_report_its_index() => HttpLab.Run(2, async lab =>
    {
        string[] ids = await lab.CreateAsync(1, 9, "many");
        string operations = string.Join(
            ',', Enumerable.Range(1, 8)
                .Select(i => $$$$"""{"create-edge":{"from":"{{{{ids[(i - 1) / 2]}}}}","to":"{{{{ids[i]}}}}","type":"to"}}"""));
        MemoryExchange answer = await lab.AskAsync(1, "POST", "/commands", $$"""{"operations":[{{operations}}]}""");
        ulong index = ulong.Parse(
            answer.Json.GetProperty("results")[0].GetProperty("created").GetString()!,
            System.Globalization.CultureInfo.InvariantCulture) / 4096;

        for (int node = 1; node <= 2; node++)
        {
            MemoryExchange visits = await lab.AskAsync(node, "GET", $"/nodes/{ids[0]}/traverse?depth=2&at-least={index}");
            Assert.Equal(
                [0, 1, 1, 2, 2, 2, 2],
                visits.Lines[..^1].Select(static line => JsonElement.Parse(line).GetProperty("depth").GetInt32()));
            Assert.Equal(7, End(visits).GetProperty("results").GetInt32());
            Assert.True(End(visits).GetProperty("index").GetUInt64() >= index);
            Assert.Equal(10, (await lab.AskAsync(node, "GET", "/scan?label=many")).Lines.Length);
            Assert.Equal(9, (await lab.AskAsync(node, "GET", "/labels")).Json.GetProperty("labels").GetProperty("many").GetInt32());
        }
    });

    [Theory]
    [InlineData("GET", "/nothing", null, 404, "no-such-path")]
    [InlineData("GET", "/nodes/", null, 404, "no-such-path")]
    [InlineData("PATCH", "/nodes/1", null, 405, "method-not-allowed")]
    [InlineData("GET", "/nodes/x", null, 400, "bad-request")]
    [InlineData("GET", "/nodes/1?really=yes", null, 400, "bad-request")]
    [InlineData("GET", "/nodes?is=1", null, 400, "bad-request")]
    [InlineData("GET", "/nodes?label=a&limit=0", null, 400, "bad-request")]
    [InlineData("GET", "/nodes?label=a&label=b", null, 400, "bad-request")]
    [InlineData("GET", "/nodes?property=x&is=1&prefix=a", null, 400, "bad-request")]
    [InlineData("GET", "/nodes?property=x&from=1&after=4096", null, 400, "bad-request")]
    [InlineData("GET", "/nodes?property=x&is=1", null, 422, "no-such-index")]
    [InlineData("GET", "/nodes/77", null, 404, "no-such-node")]
    [InlineData("GET", "/nodes/77/traverse", null, 404, "no-such-node")]
    [InlineData("GET", "/nodes/77/neighbours", null, 404, "no-such-node")]
    [InlineData("GET", "/nodes/77/traverse?type=", null, 400, "bad-request")]
    [InlineData("GET", "/scan?label=", null, 400, "bad-request")]
    [InlineData("DELETE", "/edges/77", null, 404, "no-such-edge")]
    [InlineData("POST", "/nodes", "", 400, "bad-request")]
    [InlineData("POST", "/nodes", "[1]", 400, "bad-request")]
    [InlineData("POST", "/nodes", """{"lables":["a"]}""", 400, "bad-request")]
    [InlineData("POST", "/nodes", """{"properties":{"a":null}}""", 400, "bad-request")]
    [InlineData("POST", "/nodes", """{"properties":{"a":99999999999999999999}}""", 400, "bad-request")]
    [InlineData("POST", "/nodes?acknowledgement=none", "{}", 400, "bad-request")]
    [InlineData("POST", "/edges", """{"from":"#0","to":"1","type":"t"}""", 400, "bad-request")]
    [InlineData("POST", "/commands", """{"operations":[]}""", 400, "bad-request")]
    [InlineData("POST", "/commands", """{"operations":[{"create-node":{}},{"delete-node":{"node":"#1"}}]}""", 400, "bad-request")]
    [InlineData("POST", "/commands", """{"operations":[{"create-node":{}},{"delete-node":{"node":"1"}}]}""", 404, "no-such-node")]
    [InlineData("GET", "/debug/tasks", null, 404, "not-counted")]
    public void Invalid_requests_are_refused_with_an_explanation(
        string method, string target, string? body, int status, string code) => HttpLab.Run(1, async lab =>
    {
        MemoryExchange answer = await lab.AskAsync(1, method, target, body);
        Assert.Equal((status, code), (answer.Status, answer.Code));
        Assert.NotEqual(string.Empty, answer.Json.GetProperty("detail").GetString());
        Assert.Equal("{\"nodes\":0}\n", (await lab.AskAsync(1, "GET", "/count")).Text);
    });

    [Fact]
    public void A_subscriber_receives_each_change_or_a_notice_of_missed_changes() => HttpLab.Run(1, async lab =>
    {
        string before = (await lab.CreateAsync(1, 1, "before"))[0];
        var follower = new MemoryExchange("GET", "/changes");
        Task following = lab.Services[0].ServeAsync(follower);
        var slow = new MemoryExchange("GET", "/changes").Slowly(lab.Platforms[0], TimeSpan.FromSeconds(1));
        Task slowly = lab.Services[0].ServeAsync(slow);
        await lab.UntilAsync(() => follower.Status == 200 && slow.Status == 200);
        string[] both = await lab.CreateAsync(1, 2, "a");
        await lab.AskAsync(1, "POST", "/edges", $$"""{"from":"{{both[0]}}","to":"{{before}}","type":"t"}""");
        await lab.AskAsync(1, "DELETE", $"/nodes/{both[1]}/properties/number");
        await lab.AskAsync(1, "DELETE", "/nodes/1");
        for (int i = 0; i < 40; i++)
        {
            await lab.AskAsync(1, "PUT", $"/nodes/{before}/labels/l{i}");
        }

        await lab.DelayAsync(TimeSpan.FromSeconds(5));
        follower.HangUp();
        slow.HangUp();
        await following;
        await slowly;

        string node = $$$"""{"create-node":{"node":"{{{both[0]}}}","labels":["a"],"properties":{"number":{"int64":0}}""";
        Assert.DoesNotContain("operations", follower.Lines[0], StringComparison.Ordinal);
        Assert.Contains(node, follower.Lines[1], StringComparison.Ordinal);
        Assert.Contains($"\"from\":\"{both[0]}\",\"to\":\"{before}\",\"type\":\"t\"", follower.Lines[2], StringComparison.Ordinal);
        Assert.Contains(
            $$"""{"remove-node-property":{"node":"{{both[1]}}","key":"number","value":null}""", follower.Lines[3],
            StringComparison.Ordinal);
        Assert.Contains($$"""{"add-label":{"node":"{{before}}","label":"l0"}""", follower.Lines[4], StringComparison.Ordinal);
        Assert.Contains(slow.Lines, static line => line.Contains("missed-from", StringComparison.Ordinal));
        Assert.Equal(IndexOf(follower.Lines[^1]), IndexOf(slow.Lines[^1]));
    });

    [Fact]
    public void A_stop_does_not_wait_for_change_subscribers() => HttpLab.Run(1, async lab =>
    {
        var follower = new MemoryExchange("GET", "/changes");
        Task following = lab.Services[0].ServeAsync(follower);
        await lab.DelayAsync(TimeSpan.FromSeconds(7));
        Assert.Equal(2, follower.Lines.Length);
        TimeSpan begun = lab.Platforms[0].Clock.Elapsed();
        await lab.Services[0].StopAsync();
        await following;
        Assert.True(lab.Platforms[0].Clock.Elapsed() - begun < TimeSpan.FromMilliseconds(100));
        Assert.Contains("\"stopping\"", follower.Lines[^1], StringComparison.Ordinal);
    });

    [Theory]
    [InlineData("POST", "Sec-Fetch-Site", "cross-site", 403)]
    [InlineData("POST", "Sec-Fetch-Site", "same-site", 403)]
    [InlineData("POST", "Sec-Fetch-Site", "same-origin", 201)]
    [InlineData("POST", "Origin", "https://elsewhere.example", 403)]
    [InlineData("POST", "Origin", "null", 403)]
    [InlineData("POST", "Origin", "http://N1:8080", 201)]
    [InlineData("GET", "Sec-Fetch-Site", "cross-site", 200)]
    public void A_web_page_of_another_site_changes_nothing(string method, string header, string value, int status) => HttpLab.Run(
        1, async lab =>
    {
        var exchange = new MemoryExchange(method, "/nodes", "{}") { Headers = { ["Host"] = "n1:8080", [header] = value } };
        await lab.Services[0].ServeAsync(exchange);
        Assert.Equal(status, exchange.Status);
        Assert.Equal($"{{\"nodes\":{(status == 201 ? 1 : 0)}}}\n", (await lab.AskAsync(1, "GET", "/count")).Text);
    });

    [Fact]
    public void A_body_that_is_too_long_is_refused() => HttpLab.Run(
        1,
        async lab => Assert.Equal("body-too-long", (await lab.AskAsync(1, "POST", "/nodes", new string(' ', 101))).Code),
        static options => options with { BodyBytesMax = 100 });

    [Fact]
    public void Without_a_quorum_a_sent_write_has_an_unknown_outcome_and_an_unsent_write_is_refused() => HttpLab.Run(3, async lab =>
    {
        int leader = Array.FindIndex(lab.Nodes, node => node.Status.Leader == node.Status.Self) + 1;

        // Each of the two clients gets a session, so that the next write is sent.
        await lab.CreateAsync(leader, 1, "first");
        await lab.CreateAsync(leader, 1, "second");
        foreach (int other in Enumerable.Range(1, 3).Where(node => node != leader))
        {
            lab.Machines[other - 1].Crash();
        }

        Assert.Equal((504, "outcome-unknown"), await StatusAsync(lab.AskAsync(leader, "POST", "/nodes", "{}")));
        await lab.UntilAsync(() => lab.Nodes[leader - 1].Status.Leader is null);
        Assert.Equal((504, "time-limit"), await StatusAsync(lab.AskAsync(leader, "POST", "/nodes", "{}")));
        Assert.Equal(503, (await lab.AskAsync(leader, "GET", "/health/ready")).Status);
        Assert.Equal(200, (await lab.AskAsync(leader, "GET", "/health/live")).Status);
    });

    [Fact]
    public void Excess_requests_get_retry_after_while_health_checks_still_succeed() => HttpLab.Run(
        1,
        async lab =>
        {
            await lab.CreateAsync(1, 20, "many");
            MemoryExchange slow = new MemoryExchange("GET", "/scan").Slowly(lab.Platforms[0], Moment);
            Task scan = lab.Services[0].ServeAsync(slow);
            await lab.UntilAsync(() => slow.Status == 200);

            MemoryExchange refused = await lab.AskAsync(1, "GET", "/count");

            Assert.Equal("busy", refused.Code);
            Assert.Contains(new KeyValuePair<string, string>("Retry-After", "1"), refused.Head!.Headers);
            Assert.Equal(200, (await lab.AskAsync(1, "GET", "/health/ready")).Status);
            await scan;
            Assert.Equal(20, End(slow).GetProperty("results").GetInt32());
            Assert.Equal(200, (await lab.AskAsync(1, "GET", "/count")).Status);
        },
        static options => options with { RequestsMax = 1 });

    [Fact]
    public void A_stop_drains_running_requests_and_refuses_new_ones() => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 20, "many");
        MemoryExchange slow = new MemoryExchange("GET", "/scan").Slowly(lab.Platforms[0], Moment);
        Task scan = lab.Services[0].ServeAsync(slow);
        await lab.UntilAsync(() => slow.Status == 200);

        Task stop = lab.Services[0].StopAsync();
        MemoryExchange refused = await lab.AskAsync(1, "GET", "/count");
        MemoryExchange ready = await lab.AskAsync(1, "GET", "/health/ready");

        Assert.Equal("stopping", refused.Code);
        Assert.Equal(503, ready.Status);
        await stop;
        await scan;
        Assert.Equal(20, End(slow).GetProperty("results").GetInt32());
        Assert.Equal("stopping", (await lab.AskAsync(1, "GET", "/count")).Code);
    });

    [Fact]
    public void A_stop_cuts_off_a_stalled_reader_and_the_response_never_looks_complete()
    {
        RunResult result = HttpLab.Run(1, async lab =>
        {
            await lab.CreateAsync(1, 60, "many");
            MemoryExchange slow = new MemoryExchange("GET", "/scan").Slowly(lab.Platforms[0], TimeSpan.FromSeconds(0.4));
            MemoryExchange stalled = new MemoryExchange("GET", "/scan").Slowly(lab.Platforms[0], TimeSpan.FromHours(1));
            Task[] scans = [lab.Services[0].ServeAsync(slow), lab.Services[0].ServeAsync(stalled)];
            await lab.UntilAsync(() => slow.Text.Length > 0);

            await lab.Services[0].StopAsync();

            await scans[0];
            await scans[1];
            Assert.Equal("stopping", JsonElement.Parse(slow.Lines[^1]).GetProperty("error").GetProperty("code").GetString());
            Assert.False(slow.IsCut);
            Assert.True(stalled.IsCut);
        });
        Assert.Contains("http.cut-off", result.Probes.Keys);
    }

    [Fact]
    public void Work_stops_when_the_client_disconnects()
    {
        RunResult result = HttpLab.Run(1, async lab =>
        {
            await lab.CreateAsync(1, 20, "many");
            MemoryExchange slow = new MemoryExchange("GET", "/scan").Slowly(lab.Platforms[0], TimeSpan.FromHours(1));
            Task scan = lab.Services[0].ServeAsync(slow);
            await lab.UntilAsync(() => slow.Status == 200);
            slow.HangUp();
            await scan;
            Assert.Equal(string.Empty, slow.Text);
        });
        Assert.Contains("http.client-gone", result.Probes.Keys);
    }

    private static async Task<(int Status, string? Code)> StatusAsync(Task<MemoryExchange> pending)
    {
        MemoryExchange answer = await pending;
        return (answer.Status, answer.Code);
    }

    private static JsonElement End(MemoryExchange stream) => JsonElement.Parse(stream.Lines[^1]).GetProperty("end");

    private static async Task<string> CreateAsync(HttpLab lab, int node, string path, string body)
    {
        MemoryExchange created = await lab.AskAsync(node, "POST", path, body);
        Assert.Equal(201, created.Status);
        string id = created.Json.EnumerateObject().Single().Value.GetString()!;
        Assert.Contains(new KeyValuePair<string, string>("Location", $"{path}/{id}"), created.Head!.Headers);
        return id;
    }

    private static async Task<List<string>> FollowAsync(HttpLab lab, string target)
    {
        var found = new List<string>();
        for (string? next = target; next is not null;)
        {
            JsonElement page = (await lab.AskAsync(1, "GET", next)).Json;
            found.AddRange(page.GetProperty("nodes").EnumerateArray().Select(static id => id.GetString()!));
            next = page.TryGetProperty("next", out JsonElement more) ? more.GetString() : null;
        }

        return found;
    }

    private static long IndexOf(string change) => JsonElement.Parse(change).GetProperty("index").GetInt64();
}
