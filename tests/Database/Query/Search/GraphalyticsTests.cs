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

/// <summary>
/// Algorithms on imported graphs with known results. The validation graphs of LDBC Graphalytics are third-party files, and so are not in
/// the repository. <see cref="SearchProperties"/> compares the algorithms with a model on random graphs.
/// </summary>
public sealed class GraphalyticsTests
{
    private const string Directed = "example/example-directed";
    private const string Undirected = "example/example-undirected";
    private const double RelativeError = 1e-4;
    private const double Unreachable = double.PositiveInfinity;
    private static readonly string Folder = Path.GetFullPath(RepositoryFiles.Find("..", "shared", "data", "graphalytics"));

    // The edge from 1 to 3 is heavier than the path through 2. Vertex 3 has no outgoing edge, and 4 and 5 are another component.
    [Theory]
    [InlineData("""{"name":"bfs","from":{"where":{"id":1}}}""", new[] { 0, 1, 1, (double)long.MaxValue, long.MaxValue })]
    [InlineData("""{"name":"components"}""", new[] { 1.0, 1, 1, 4, 4 })]
    [InlineData("""{"name":"distances","from":{"where":{"id":1}}}""", new[] { 0, 0.5, 0.75, Unreachable, Unreachable })]
    [InlineData("""{"name":"distances","from":{"where":{"id":3}},"direction":"both"}""", new[] { 0.75, 0.25, 0, Unreachable, Unreachable })]
    [InlineData("""{"name":"page-rank","iterations":1}""", new[] { 0.098, 0.183, 0.353, 0.098, 0.268 })]
    public Task A_small_graph_has_the_results_that_were_calculated_by_hand(string algorithm, double[] values) => AssertResultsAsync(
        [TransferFiles.Of("g.v", "1\n2\n3\n4\n5", "v"), TransferFiles.Of("g.e", "1 2 0.5\n1 3 2.0\n2 3 0.25\n4 5 1.0")],
        algorithm,
        [.. values.Select(static (value, index) => new[] { index + 1, value })]);

    [Theory, Slow]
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
        // This is no Prerequisite: no package has these files, so CI cannot install them.
        Assert.SkipUnless(
            Directory.Exists(Folder),
            $"copy graphalytics-validation/src/main/resources/validation-graphs of github.com/ldbc/ldbc_graphalytics to {Folder}");
        await AssertResultsAsync(FilesOf(graph), algorithm, Rows($"{graph}-{output}"));
    }

    /// <summary>Each expected row has a vertex and its value.</summary>
    private static async Task AssertResultsAsync(ImportFile[] files, string algorithm, double[][] expected)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await TransferFiles.ImportAsync(store, files);
        await using var scope = new TaskScope(store.Platform.Tasks, "queries");
        using var view = new GraphView(store.Store);
        using var json = JsonDocument.Parse($$"""{"nodes":{"label":"v"},"algorithm":{{algorithm}},"sort":"id"}""");
        GraphSearch search = SearchJson.Read(json.RootElement).Search;
        IReadOnlyList<SearchResult> results =
            await new GraphQueries(scope, new QueryOptions()).Search(view, search).CollectAsync(1000, CancellationToken.None);

        Assert.Equal(expected.Select(static row => row[0]), results.Select(VertexOf));
        foreach ((double[] row, SearchResult result) in expected.Zip(results))
        {
            double actual = search.Algorithm!.Kind switch
            {
                AlgorithmKind.Bfs => result.Value?.AsInt64() ?? long.MaxValue,
                AlgorithmKind.Components => VertexOf(results.First(other => other.Value == result.Value)),
                _ => result.Value?.AsFloat64() ?? Unreachable,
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
