using System.Globalization;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class CurrentReadTests
{
    private const string AllNodes = """{"nodes":{}}""";

    [Theory]
    [InlineData("POST", "/query")]
    [InlineData("GET", "/scan")]
    [InlineData("GET", "/nodes/ID/traverse")]
    [InlineData("GET", "/labels")]
    [InlineData("GET", "/indexes")]
    [InlineData("GET", "/export")]
    [InlineData("HEAD", "/changes")]
    public void A_member_that_is_cut_off_answers_only_if_a_stale_answer_is_chosen(string method, string path) => HttpLab.Run(3, async lab =>
    {
        string target = path.Replace("ID", (await lab.CreateAsync(1, 1, "a"))[0], StringComparison.Ordinal);
        Assert.Equal(200, await StatusAsync(string.Empty));
        lab.World.Network.CutAll(lab.Machines[2]);
        Assert.Equal(503, await StatusAsync(string.Empty));
        Assert.Equal(503, await StatusAsync("?stale=false&at-least=1"));
        Assert.Equal(200, await StatusAsync("?stale=true"));
        Assert.Equal(200, await StatusAsync("?at-least=1"));
        Assert.Equal(504, await StatusAsync("?at-least=1000"));
        Assert.Equal(400, await StatusAsync("?stale=yes"));

        async Task<int> StatusAsync(string query) =>
            (await lab.AskAsync(3, method, target + query, method == "POST" ? AllNodes : null)).Status;
    });

    [Theory]
    [InlineData("/nodes/ID")]
    [InlineData("/nodes/ID/neighbours")]
    [InlineData("/edges")]
    [InlineData("/count")]
    public void A_lookup_takes_the_same_choices(string path) => HttpLab.Run(3, async lab =>
    {
        string target = path.Replace("ID", (await lab.CreateAsync(1, 1, "a"))[0], StringComparison.Ordinal);
        string current = (await lab.AskAsync(3, "GET", $"{target}?stale=false")).Text;
        Assert.Equal(current, (await lab.AskAsync(3, "GET", target)).Text);
        lab.World.Network.CutAll(lab.Machines[2]);
        Assert.Equal(current, (await lab.AskAsync(3, "GET", $"{target}?stale=true")).Text);
        Assert.Equal(current, (await lab.AskAsync(3, "GET", $"{target}?at-least=1")).Text);
        Assert.Equal(504, (await lab.AskAsync(3, "GET", $"{target}?at-least=1000")).Status);
    });

    [Theory]
    [InlineData("", true)]
    [InlineData("?at-least=1", true)]
    [InlineData("?stale=true", false)]
    public void A_stream_of_changes_ends_when_its_member_is_cut_off(string query, bool ends) => HttpLab.Run(3, async lab =>
    {
        var stream = new MemoryExchange("GET", $"/changes{query}");
        Task following = lab.Services[2].ServeAsync(stream);
        await lab.DelayAsync(TimeSpan.FromSeconds(16));
        Assert.False(following.IsCompleted);
        int lines = stream.Lines.Length;

        lab.World.Network.CutAll(lab.Machines[2]);
        await lab.DelayAsync(TimeSpan.FromSeconds(16));

        Assert.Equal((ends, ends), (following.IsCompleted, stream.Lines[lines].Contains("not-current", StringComparison.Ordinal)));
        await lab.Services[2].StopAsync();
        await following;
    });

    [Fact]
    public void The_next_page_is_as_current_as_the_first() => HttpLab.Run(1, async lab =>
    {
        string[] ids = await lab.CreateAsync(1, 2, "a");
        MemoryExchange page = await lab.AskAsync(1, "GET", "/nodes?at-least=3&limit=1");
        Assert.Equal($"/nodes?after={ids[0]}&limit=1&at-least=3", page.Json.GetProperty("next").GetString());
    });

    [Fact]
    public void A_read_does_not_share_a_barrier_that_began_before_it() => HttpLab.Run(3, async lab =>
    {
        int leader = lab.Nodes[0].Status.Leader!.Value.Value;
        int follower = 1 + (leader % 3);
        bool isDone = false;
        Task reading = ReadAllTheTimeAsync();
        for (int count = 1; count <= 200; count++)
        {
            await lab.CreateAsync(leader, 1, "a");
            Assert.Equal(count, (await lab.AskAsync(follower, "GET", "/labels")).Json.GetProperty("labels").GetProperty("a").GetInt32());
        }

        isDone = true;
        await reading;

        async Task ReadAllTheTimeAsync()
        {
            while (!isDone)
            {
                await lab.AskAsync(follower, "GET", "/indexes");
            }
        }
    });

    [Fact]
    public void Each_write_returns_the_index_of_its_entry() => HttpLab.Run(3, async lab =>
    {
        string node = (await lab.CreateAsync(2, 1, "a"))[0];
        (string Method, string Target, string? Body)[] writes =
        [
            ("POST", "/nodes", "{}"), ("POST", "/nodes?acknowledgement=all", "{}"), ("PUT", $"/nodes/{node}/properties/k", "1"),
            ("POST", "/commands", """{"operations":[{"create-node":{}}]}"""), ("DELETE", $"/nodes/{node}", null),
            ("POST", "/nodes?acknowledgement=asynchronous", "{}"),
        ];
        foreach ((string method, string target, string? body) in writes)
        {
            MemoryExchange answer = await lab.AskAsync(2, method, target, body);
            await lab.DelayAsync(TimeSpan.FromSeconds(1));
            string index = answer.Head!.Headers.Single(static header => header.Key == "SimGraph-Index").Value;
            Assert.Equal((target, lab.Nodes[0].Status.AppliedIndex), (target, ulong.Parse(index, CultureInfo.InvariantCulture)));
        }
    });
}
