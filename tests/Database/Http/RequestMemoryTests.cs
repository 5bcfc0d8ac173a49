using SimGraph.Storage.Budgets;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class RequestMemoryTests
{
    private const int BudgetBytes = 4 << 20;
    private static readonly string LargeNode = $$$"""{"properties":{"text":"{{{new string('x', 60_000)}}}"}}""";

    [Theory]
    [InlineData("POST", "/nodes")]
    [InlineData("GET", "/nodes/ID")]
    [InlineData("GET", "/scan")]
    [InlineData("GET", "/export")]
    [InlineData("GET", "/labels")]
    public void A_large_request_is_refused_while_others_hold_the_memory_and_small_ones_are_served(string method, string target) => Run(
        async lab =>
        {
            string id = (await lab.AskAsync(1, "POST", "/nodes", LargeNode)).Json.GetProperty("node").GetString()!;
            (target, string? body) = (target.Replace("ID", id, StringComparison.Ordinal), method == "POST" ? LargeNode : null);
            MemoryBudget budget = lab.Services[0].Memory;
            using (MemoryLease others = budget.Open())
            {
                others.Reserve(budget.LeaseBytesMax);

                MemoryExchange refused = await lab.AskAsync(1, method, target, body);
                Assert.Equal((503, "busy"), (refused.Status, refused.Json.GetProperty("code").GetString()));
                Assert.Equal(201, (await lab.AskAsync(1, "POST", "/nodes", "{}")).Status);
                Assert.Equal(200, (await lab.AskAsync(1, "GET", "/health/ready")).Status);
            }

            Assert.InRange((await lab.AskAsync(1, method, target, body)).Status, 200, 201);
            Assert.Equal(0, budget.Used);
        });

    [Fact]
    public void A_path_that_can_never_fit_is_refused_for_good_and_a_scan_of_its_nodes_is_not() => Run(async lab =>
    {
        List<string> ids = [];
        for (int i = 0; i < 30; i++)
        {
            ids.Add((await lab.AskAsync(1, "POST", "/nodes", LargeNode)).Json.GetProperty("node").GetString()!);
        }

        foreach ((string from, string to) in ids.Zip(ids.Skip(1)))
        {
            await lab.AskAsync(1, "POST", "/edges", $$"""{"from":"{{from}}","to":"{{to}}","type":"next"}""");
        }

        MemoryExchange path = await lab.AskAsync(
            1, "POST", "/query", $$"""{"nodes":"{{ids[0]}}","follow":{"depth":50,"to":"{{ids[^1]}}"},"paths":"shortest"}""");

        Assert.Equal((422, "memory-limit"), (path.Status, path.Json.GetProperty("code").GetString()));
        Assert.Contains("""{"end":{"results":30,""", (await lab.AskAsync(1, "GET", "/scan")).Text, StringComparison.Ordinal);
    });

    [Fact]
    public void A_short_body_with_many_values_counts_as_large() => Run(async lab =>
    {
        string query = $$"""{"nodes":[{{string.Join(',', Enumerable.Repeat('1', 100_000))}}]}""";

        Assert.Equal("memory-limit", (await lab.AskAsync(1, "POST", "/query", query)).Json.GetProperty("code").GetString());
    });

    private static void Run(Func<HttpLab, Task> test) => HttpLab.Run(
        1, test, static options => options with { MemoryBytesMax = BudgetBytes, Queries = new() });
}
