using System.Globalization;
using System.Text.Json;
using SimGraph.Http.Search;
using SimGraph.Query;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Tests.Transfer;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Query.Search;

/// <summary>The validation graphs of LDBC Graphalytics, with their published results.</summary>
public sealed class GraphalyticsTests
{
    private const string Directed = "example/example-directed";
    private const string Undirected = "example/example-undirected";
    private const double RelativeError = 1e-4;
    private static readonly string Folder = RepositoryFiles.Find("..", "shared", "data", "graphalytics");

    [Theory]
    [InlineData(Directed, "BFS", """{"name":"bfs","from":{"where":{"id":1}}}""")]
    [InlineData(Directed, "WCC", """{"name":"components"}""")]
    [InlineData(Directed, "SSSP", """{"name":"distances","from":{"where":{"id":1}}}""")]
    [InlineData(Directed, "PR", """{"name":"page-rank","iterations":2}""")]
    [InlineData(Undirected, "BFS", """{"name":"bfs","from":{"where":{"id":2}},"direction":"both"}""")]
    [InlineData(Undirected, "WCC", """{"name":"components"}""")]
    [InlineData(Undirected, "SSSP", """{"name":"distances","from":{"where":{"id":2}},"direction":"both"}""")]
    [InlineData(Undirected, "PR", """{"name":"page-rank","iterations":2,"direction":"both"}""")]
    [InlineData("bfs/dir", "output", """{"name":"bfs","from":{"where":{"id":1}}}""")]
    [InlineData("wcc/undir", "output", """{"name":"components"}""")]
    [InlineData("pr/dir", "output", """{"name":"page-rank","iterations":14}""")]
    public async Task An_imported_graph_has_the_published_results(string graph, string output, string algorithm)
    {
        Assert.SkipUnless(Directory.Exists(Folder), "the Graphalytics files are not in ../shared/data/graphalytics");
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await TransferFiles.ImportAsync(store, FilesOf(graph));
        await using var scope = new TaskScope(store.Platform.Tasks, "queries");
        using var view = new GraphView(store.Store);
        using var json = JsonDocument.Parse($$"""{"nodes":{"label":"v"},"algorithm":{{algorithm}},"sort":"id"}""");
        GraphSearch search = SearchJson.Read(json.RootElement).Search;
        IReadOnlyList<SearchResult> results =
            await new GraphQueries(scope, new QueryOptions()).Search(view, search).CollectAsync(1000, CancellationToken.None);

        double[][] expected = Rows($"{graph}-{output}");
        Assert.Equal(expected.Select(static row => row[0]), results.Select(VertexOf));
        foreach ((double[] row, SearchResult result) in expected.Zip(results))
        {
            double actual = search.Algorithm!.Kind switch
            {
                AlgorithmKind.Bfs => result.Value?.AsInt64() ?? long.MaxValue,
                AlgorithmKind.Components => VertexOf(results.First(other => other.Value == result.Value)),
                _ => result.Value?.AsFloat64() ?? double.PositiveInfinity,
            };
            Assert.InRange(actual, row[1] * (1 - RelativeError), row[1] * (1 + RelativeError));
        }
    }

    private static double VertexOf(SearchResult result)
    {
        Assert.True(result.Node!.Properties.TryGet("id", out PropertyValue id));
        return id.AsInt64();
    }

    private static ImportFile[] FilesOf(string graph)
    {
        string path = Path.Join(Folder, graph);
        if (File.Exists(path + ".v"))
        {
            return [TransferFiles.Of("g.v", File.ReadAllBytes(path + ".v"), "v"), TransferFiles.Of("g.e", File.ReadAllBytes(path + ".e"))];
        }

        // Adjacency lists: a vertex, then its neighbours.
        double[][] lists = Rows($"{graph}-input");
        IEnumerable<string> edges =
            lists.SelectMany(static list => list.Skip(1).Select(to => string.Create(CultureInfo.InvariantCulture, $"{list[0]} {to}")));
        return
        [
            TransferFiles.Of("g.v", string.Join('\n', lists.SelectMany(static list => list).Distinct()), "v"),
            TransferFiles.Of("g.e", string.Join('\n', edges)),
        ];
    }

    private static double[][] Rows(string file) =>
    [
        .. File.ReadLines(Path.Join(Folder, file)).Select(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static number => double.Parse(number, CultureInfo.InvariantCulture)).ToArray()),
    ];
}
