using System.Text.Json;
using SimGraph.Http.Access;
using SimGraph.Http.Routing;
using SimGraph.Http.Search;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Endpoints;

/// <summary>Graph-wide queries, answered from a snapshot of this node's state. The response includes its log index.</summary>
internal sealed class QueryEndpoints(LocalGraph graph, GraphQueries queries, WorkerPool pool)
{
    private const int DepthMax = 1000;

    public IEnumerable<HttpRoute> Routes =>
    [
        new("GET", "/nodes/{id}/traverse", TraverseAsync)
        {
            Parameters = ["depth", "direction", "type", .. LocalGraph.Parameters],
            IsStream = true,
        },
        new("GET", "/scan", ScanAsync) { Parameters = ["label", .. LocalGraph.Parameters], IsStream = true },
        new("GET", "/labels", CountLabelsAsync) { Parameters = LocalGraph.Parameters },
        new("GET", "/indexes", ListIndexesAsync) { Parameters = LocalGraph.Parameters },
        new("POST", "/query", SearchAsync) { Parameters = LocalGraph.Parameters, Role = AccessRole.Read },
    ];

    private async Task TraverseAsync(HttpCall call)
    {
        ElementId start = call.Element("id");
        var traversal = new TraversalOptions(
            (int)call.Number("depth", 1, 0, DepthMax), ReadEndpoints.DirectionOf(call, EdgeDirection.Outgoing), call.Text("type"));
        using GraphView view = await ViewAsync(call);
        await using ResultStream<Visit> visits = HttpCall.Checked(() => queries.Traverse(view, start, traversal, pool));
        await StreamAsync(call, view, visits, static (writer, visit) =>
        {
            writer.WriteString("node", visit.Node.ToString());
            writer.WriteNumber("depth", visit.Depth);
        });
    }

    private async Task ScanAsync(HttpCall call)
    {
        using GraphView view = await ViewAsync(call);
        await using ResultStream<GraphNode> nodes = HttpCall.Checked(
            () => call.Text("label") is { } label ? queries.NodesWithLabel(view, label) : queries.Nodes(view));
        await StreamAsync(call, view, nodes, GraphJson.Write);
    }

    private async Task CountLabelsAsync(HttpCall call)
    {
        using GraphView view = await ViewAsync(call);
        IReadOnlyDictionary<string, long> counts = await queries.CountByLabelAsync(view, pool, call.Cancellation);
        await call.RespondAsync(200, writer =>
        {
            writer.WriteNumber("index", view.Index);
            writer.WriteStartObject("labels");
            foreach ((string label, long count) in counts)
            {
                writer.WriteNumber(label, count);
            }

            writer.WriteEndObject();
        });
    }

    private async Task ListIndexesAsync(HttpCall call)
    {
        using GraphView view = await ViewAsync(call);
        IReadOnlyList<IndexStatus> indexes = await view.ListIndexesAsync(call.Cancellation);
        await call.RespondAsync(200, writer =>
        {
            writer.WriteNumber("index", view.Index);
            writer.WriteStartArray("indexes");
            foreach (IndexStatus index in indexes)
            {
                writer.WriteStartObject();
                writer.WriteString("of", index.Definition.Target == ElementKind.Node ? "nodes" : "edges");
                writer.WriteString("key", index.Definition.Key);
                writer.WriteNumber("entries", index.Entries);
                writer.WriteBoolean("finished", index.BuiltTo is null);
                if (index.BuiltTo is { } last)
                {
                    writer.WriteString("built-to", last.ToString());
                }

                writer.WriteEndObject();
            }

            writer.WriteEndArray();
        });
    }

    private async Task SearchAsync(HttpCall call)
    {
        SearchRequest request = await call.ReadAsync(SearchJson.Read);
        using GraphView view = await ViewAsync(call);
        if (request.IsExplained)
        {
            IReadOnlyList<PlanStep> plan = await queries.ExplainAsync(view, request.Search, call.Cancellation);
            await call.RespondAsync(200, writer => SearchResultJson.Write(writer, plan, view.Index));
            return;
        }

        await using ResultStream<SearchResult> results = queries.Search(view, request.Search);
        await StreamAsync(call, view, results, (writer, result) => SearchResultJson.Write(writer, result, request.Search));
    }

    private static async Task StreamAsync<T>(HttpCall call, GraphView view, ResultStream<T> results, Action<Utf8JsonWriter, T> write)
    {
        long count = 0;
        while (await results.WaitToReadAsync(call.Cancellation))
        {
            while (results.TryRead(out T result))
            {
                count++;
                await call.Lines.AddAsync(writer => write(writer, result), call.Cancellation);
            }

            await call.Lines.SendAsync(call.Cancellation);
        }

        await call.Lines.EndAsync("end", writer => WriteEnd(writer, view, count), call.Cancellation);
    }

    private static void WriteEnd(Utf8JsonWriter writer, GraphView view, long count)
    {
        writer.WriteNumber("results", count);
        writer.WriteNumber("index", view.Index);
    }

    private async Task<GraphView> ViewAsync(HttpCall call) => new(await graph.WaitAsync(call), call.Reader);
}
