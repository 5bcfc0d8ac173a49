using SimGraph.Properties.Queries.Searches;
using SimGraph.Properties.Storage.Graph;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Query;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Storage;
using SimGraph.Tests.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Query.Search;

public sealed class SearchProperties
{
    private const int NumbersPerCommand = 24;
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly QueryOptions Small = new() { PageSize = 3, Stream = new StreamOptions { Capacity = 4 } };

    [Fact]
    public void A_search_matches_a_full_scan_of_the_model() =>
        GraphChoices.CheckAsync(tests: 100, sizeMax: 400, async choices =>
        {
            await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
            await using var scope = new TaskScope(store.Platform.Tasks, "queries");
            GraphState graph = await WriteAsync(store, new Random(choices.Next(1 << 20)), 20 + choices.Next(100));
            using var view = new GraphView(store.Store);
            var queries = new GraphQueries(scope, Small);
            var model = new SearchModel(graph.ListNodes(), graph.ListEdges());
            do
            {
                GraphSearch search = new SearchMaker(choices.Next, graph.ListNodes(), graph.ListEdges()).Make();
                List<string> expected = model.Answer(search);
                string[] found =
                    [.. (await queries.Search(view, search).CollectAsync(100_000, None)).Select(SearchModel.Describe)];
                Assert.True(
                    expected.SequenceEqual(found),
                    $"{search}\nfinds\n{string.Join('\n', found)}\ninstead of\n{string.Join('\n', expected)}");
            }
            while (choices.AreLeft);
        });

    private static async Task<GraphState> WriteAsync(StoreUnderTest store, Random random, int commands)
    {
        var graph = new GraphState();
        for (int index = 1; index <= commands; index++)
        {
            int[] numbers = [.. Enumerable.Range(0, NumbersPerCommand).Select(_ => random.Next(1 << 20))];
            GraphCommand command = new CommandMaker(
                numbers, [.. graph.ListNodes().Select(static node => node.Id)], [.. graph.ListEdges().Select(static edge => edge.Id)])
                    .Make();
            graph.Apply(command, (ulong)index);
            await store.ApplyAsync(command, (ulong)index);
        }

        return graph;
    }
}
