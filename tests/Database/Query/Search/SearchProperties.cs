using SimGraph.Properties.Queries;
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

    private static readonly PropertyValue[] Values =
    [
        PropertyValue.From(""), PropertyValue.From("text"), PropertyValue.From("text\0"), PropertyValue.From(true), PropertyValue.From(0L),
        PropertyValue.From(0.0), PropertyValue.From(-0.0), PropertyValue.From(1L), PropertyValue.From(1.0), PropertyValue.From(1.5),
        PropertyValue.From(double.NaN), PropertyValue.From(BitConverter.Int64BitsToDouble(long.MaxValue)),
        PropertyValue.From(double.NegativeInfinity), PropertyValue.From(long.MaxValue), PropertyValue.From(long.MinValue),
        PropertyValue.From(1e300), PropertyValue.FromVector([1f]),
    ];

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
                await CompareAsync(queries, view, model, new SearchMaker(choices.Next, graph.ListNodes(), graph.ListEdges()).Make());
            }
            while (choices.AreLeft);
        });

    [Fact, Slow]
    public void Paths_and_indexed_sorts_match_the_model_among_many_ties_and_kinds() =>
        GraphChoices.CheckAsync(tests: 30, sizeMax: 10, async choices =>
        {
            await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
            await using var scope = new TaskScope(store.Platform.Tasks, "queries");
            var random = new Random(choices.Next(1 << 20));
            GraphState graph = await WriteConnectedAsync(store, random);
            using var view = new GraphView(store.Store);
            var model = new SearchModel(graph.ListNodes(), graph.ListEdges());
            var maker = new SearchMaker(random.Next, graph.ListNodes(), graph.ListEdges());
            var queries = new GraphQueries(scope, Small with { PageSize = 1 + random.Next(8) });
            foreach (GraphSearch search in Enumerable.Range(0, 300).Select(_ => maker.Make()))
            {
                if (search is { Grouping: null, Algorithm: null, Nearest: null })
                {
                    await CompareAsync(queries, view, model, search);
                }
            }
        });

    private static async Task CompareAsync(GraphQueries queries, GraphView view, SearchModel model, GraphSearch search)
    {
        if (model.HasInvalidSum(search))
        {
            await Assert.ThrowsAsync<InvalidSumException>(() => queries.Search(view, search).CollectAsync(100_000, None));
            return;
        }

        List<string> expected = model.Answer(search);
        string[] found = [.. (await queries.Search(view, search).CollectAsync(100_000, None)).Select(SearchModel.Describe)];
        Assert.True(
            expected.SequenceEqual(found), $"{search}\nfinds\n{string.Join('\n', found)}\ninstead of\n{string.Join('\n', expected)}");
    }

    private static async Task<GraphState> WriteConnectedAsync(StoreUnderTest store, Random random)
    {
        string[] names = GraphWriter.Names;
        string Name() => names[random.Next(names.Length)];
        PropertyMap Properties() => PropertyMap.Of(
            [.. names.Where((_, i) => random.Next(4) >= i).Select(name => (name, Values[random.Next(Values.Length)]))]);

        int nodes = 10 + random.Next(70);
        ElementReference Node() => ElementReference.CreatedBy(random.Next(nodes));
        var command = new GraphCommand(
        [
            .. Enumerable.Range(0, nodes).Select(_ => new CreateNode(LabelSet.Of(Name(), Name(), Name()), Properties())),
            .. Enumerable.Range(0, 2 * nodes).Select(_ => new CreateEdge(Node(), Node(), Name(), Properties())),
            .. names.SelectMany(name => new[] { new DefineIndex(ElementKind.Node, name), new DefineIndex(ElementKind.Edge, name) }),
        ]);
        var graph = new GraphState();
        graph.Apply(command, 1);
        Assert.True((await store.ApplyAsync(command, 1)).IsApplied);
        return graph;
    }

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
