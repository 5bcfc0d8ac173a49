using Xunit;

namespace SimGraph.Tests.Http.Search;

public sealed class AlgorithmRequestTests
{
    [Fact]
    public void Algorithms_are_explained_and_refuse_bad_weights_and_graphs_beyond_the_memory_limit() => HttpLab.Run(
        1,
        async lab =>
        {
            Task<MemoryExchange> AskAsync(string rest) => lab.AskAsync(1, "POST", "/query", $$"""{"nodes":{},"algorithm":{{rest}} }""");

            Assert.StartsWith("{\"end\"", (await AskAsync("""{"name":"page-rank"}""")).Text, StringComparison.Ordinal);
            string[] ids = await lab.CreateAsync(1, 2, "a");
            await lab.AskAsync(1, "POST", "/edges", $$"""{"from":"{{ids[1]}}","to":"{{ids[0]}}","properties":{"weight":-1},"type":"t"}""");
            Assert.Matches($"\"component\":\"{ids[0]}\"", (await AskAsync("""{"name":"components"}""")).Lines[1]);
            Assert.Matches("\"depth\":1}", (await AskAsync($$"""{"name":"bfs","from":"{{ids[1]}}"}""")).Lines[0]);
            Assert.Matches("\"step\":\"page-rank\"", (await AskAsync("""{"name":"page-rank"},"explain":true""")).Text);
            Assert.Equal("invalid-weight", (await AskAsync("""{"name":"distances","from":{}}""")).Code);
            Assert.Equal("invalid-weight", (await AskAsync("""{"name":"distances","from":{},"weight":"missing"}""")).Code);
            await lab.CreateAsync(1, 40, "a");
            Assert.Equal("query-limit", (await AskAsync("""{"name":"components"}""")).Code);
        },
        static options => options with { Queries = new() { MemoryMax = 1000 } });
}
