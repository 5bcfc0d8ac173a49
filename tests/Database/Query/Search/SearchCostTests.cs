using SimGraph.Query;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Query.Search;

/// <summary>Runs searches under limits on reads and memory that are far below the size of the graph.</summary>
public sealed class SearchCostTests : IAsyncLifetime
{
    private const int Nodes = 4000;
    private const int Edges = 4 * Nodes;
    private static readonly ElementFilter AllNodes = new(ElementKind.Node);
    private StoreUnderTest _store = null!;
    private ulong _index;

    /// <summary>Node i has the indexed properties k = i and parity. Every second node is "even", and the first three are "rare".</summary>
    public async ValueTask InitializeAsync()
    {
        _store = await StoreUnderTest.OpenAsync(new LsmOptions { BlockBytes = 256 });
        await WriteAsync(Enumerable.Range(0, Nodes).Select(static i => new CreateNode(
            LabelSet.Of(i % 2 == 0 ? "even" : "odd", i < 3 ? "rare" : "common"), PropertyMap.Of(Number("k", i), Number("parity", i % 2)))));
        await WriteAsync(
            [new DefineIndex(ElementKind.Node, "k"), new DefineIndex(ElementKind.Node, "parity"), new DefineIndex(ElementKind.Edge, "w")]);
        var random = new Random(1);
        await WriteAsync(Enumerable.Range(0, Edges).Select(i => new CreateEdge(
            Node(random.Next(Nodes)), Node(random.Next(Nodes)), i < 3 ? "rare" : "link", PropertyMap.Of(Number("w", i)))));
    }

    public async ValueTask DisposeAsync() => await _store.DisposeAsync();

    [Fact]
    public async Task Paths_read_only_around_their_ends()
    {
        var step = new EdgeStep { Depth = 50, To = Ids(20) };
        PropertyFilter isPositive = new("w", PropertyCondition.Between(PropertyValue.From(1L), null));
        (ElementFilter Start, EdgeStep Step)[] cases =
        [
            (Ids(10), step),
            (Ids(10), step with { Direction = EdgeDirection.Incoming }),
            (Ids(10), step with { Direction = EdgeDirection.Both }),
            (Ids(10), step with { Type = "link", Properties = [isPositive], Through = AllNodes with { Name = "common" } }),
            (Where("k", 10), step with { To = Where("k", 20) }),
            (Ids(10), step with { To = AllNodes with { Name = "rare" } }),
            (Ids(10), step with { To = AllNodes with { Name = "odd" } }),
            (Where("parity", 1), step),
        ];
        foreach ((ElementFilter start, EdgeStep edges) in cases)
        {
            foreach (PathSelection paths in new[] { PathSelection.Shortest, PathSelection.All })
            {
                Assert.Single(await SearchAsync(new GraphSearch(start) { Steps = [edges], Paths = paths, Limit = 1 }, readMax: 1500));
            }
        }
    }

    [Fact]
    public async Task A_path_from_a_node_with_many_edges_reads_few_of_them()
    {
        await WriteAsync(Enumerable.Range(0, Edges).Select(i => new CreateEdge(Node(0), Node(i / 4), "hub", PropertyMap.Empty)));
        var search = new GraphSearch(Ids(0)) { Steps = [new EdgeStep { Depth = 9, To = Ids(Nodes - 1) }], Paths = PathSelection.Shortest };
        Assert.Single(Assert.Single(await SearchAsync(search, readMax: 400)).Path!.Edges);
    }

    [Fact]
    public async Task A_sort_with_a_limit_reads_little_more_than_its_results()
    {
        PropertyFilter middle = new("k", PropertyCondition.Between(PropertyValue.From(1000L), PropertyValue.From(3000L)));
        (ElementFilter Start, string Key)[] cases =
        [
            (AllNodes, "k"), (AllNodes, "parity"), (AllNodes with { Name = "even" }, "k"), (AllNodes with { Name = "rare" }, "k"),
            (Where("parity", 1), "k"), (AllNodes with { Properties = [middle] }, "k"),
            (new ElementFilter(ElementKind.Edge), "w"), (new ElementFilter(ElementKind.Edge) { Name = "link" }, "w"),
            (new ElementFilter(ElementKind.Edge) { Name = "rare" }, "w"),
        ];
        foreach ((ElementFilter start, string key) in cases)
        {
            foreach (bool isDescending in new[] { false, true })
            {
                var search = new GraphSearch(start) { Sort = [new SortKey(key, isDescending)], Limit = 3 };
                Assert.Equal(3, (await SearchAsync(search, readMax: 30)).Count);
            }
        }
    }

    [Theory]
    [InlineData(AlgorithmKind.Components, 30 * Nodes)]
    [InlineData(AlgorithmKind.Bfs, 90 * Nodes)]
    [InlineData(AlgorithmKind.Distances, 90 * Nodes)]
    [InlineData(AlgorithmKind.PageRank, (45 * Nodes) + (12 * Edges))]
    public async Task Only_page_rank_holds_edges(AlgorithmKind kind, int bytes)
    {
        bool hasSources = kind is AlgorithmKind.Bfs or AlgorithmKind.Distances;
        var search = new GraphSearch(AllNodes) { Algorithm = new(kind) { From = hasSources ? Ids(10) : null, Weight = "w" }, Limit = 1 };
        Assert.Single(await SearchAsync(search, memoryMax: bytes));
        QueryLimitException refusal = await Assert.ThrowsAsync<QueryLimitException>(() => SearchAsync(search, memoryMax: Nodes));
        Assert.EndsWith("memory: select fewer elements, or give the server a larger heap", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Following_edges_of_many_types_costs_little_more_than_of_one()
    {
        async Task<long> CostAsync(int hub, int types)
        {
            await WriteAsync(
                Enumerable.Range(0, Edges).Select(i => new CreateEdge(Node(hub), Node(9), $"t{i % types}", PropertyMap.Empty)));
            await _store.Tree.FlushAsync(CancellationToken.None);
            long before = _store.BlockReads;
            Assert.NotEmpty(await SearchAsync(new GraphSearch(Ids(hub)) { Steps = [new EdgeStep()] }));
            return _store.BlockReads - before;
        }

        long ofOne = await CostAsync(hub: 0, types: 1);
        Assert.InRange(await CostAsync(hub: 1, types: Edges / 2), 1, 4 * ofOne);
    }

    private static (string, PropertyValue) Number(string key, long value) => (key, PropertyValue.From(value));

    private static ElementId Node(int number) => ElementId.Of(1, number);

    private static ElementFilter Ids(int number) => AllNodes with { Ids = [Node(number)] };

    private static ElementFilter Where(string key, long value) =>
        AllNodes with { Properties = [new PropertyFilter(key, PropertyCondition.Exactly(PropertyValue.From(value)))] };

    private async Task WriteAsync(IEnumerable<GraphOperation> operations)
    {
        foreach (GraphOperation[] chunk in operations.Chunk(Nodes))
        {
            Assert.True((await _store.ApplyAsync(new GraphCommand(chunk), ++_index)).IsApplied);
        }
    }

    private async Task<IReadOnlyList<SearchResult>> SearchAsync(GraphSearch search, long readMax = 1 << 20, long memoryMax = 64 << 20)
    {
        await using var scope = new TaskScope(_store.Platform.Tasks, "queries");
        using var view = new GraphView(_store.Store);
        var queries = new GraphQueries(scope, new QueryOptions { ReadMax = readMax, MemoryMax = memoryMax });
        return await queries.Search(view, search).CollectAsync(Nodes, CancellationToken.None);
    }
}
