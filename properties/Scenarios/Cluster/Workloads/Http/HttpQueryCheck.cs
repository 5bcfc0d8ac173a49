using System.Text.Json;
using System.Xml.Linq;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Compares queries, upserts, and exports as CSV and GraphML with the model of a graph that has been imported.</summary>
internal sealed class HttpQueryCheck(World world, ImportedGraph graph, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    private string? _upserted;

    public Task StepAsync(Random random, ulong importedAt, bool hasIndex, CancellationToken stop) => random.Next(6) switch
    {
        0 => ExportAsync(random, importedAt, stop),
        1 or 2 when hasIndex => UpsertAsync(stop),
        _ => QueryAsync(random, importedAt, stop),
    };

    private static int PositionOf(JsonElement node) => node.GetProperty("properties").GetProperty("at").GetProperty("int64").GetInt32();

    private async Task QueryAsync(Random random, ulong importedAt, CancellationToken stop)
    {
        (string query, Func<JsonElement, int> read, IEnumerable<int> expected) = DrawQuery(random);
        HttpReply? reply = await AskAsync(new HttpRequest("POST", $"/query?at-least={importedAt}", query.Replace('\'', '"')), stop);
        if (reply?.Lines is [.. var results, var last] && last.TryGetProperty("end", out _))
        {
            Compare("query", query, string.Join(' ', expected), string.Join(' ', results.Select(read)));
        }
    }

    private (string Query, Func<JsonElement, int> Read, IEnumerable<int> Expected) DrawQuery(Random random)
    {
        int last = graph.EdgeCount;
        int from = random.Next(last);
        int hops = 1 + random.Next(last - from);
        string all = $"{{'label':'{graph.Name}'}}";
        string At(int position) => $"{{'label':'{graph.Name}','where':{{'at':{position}}}}}";
        string follow = $"'nodes':{At(from)},'follow':{{'type':'{graph.Name}','depth':{hops}";
        return random.Next(5) switch
        {
            0 => ($"{{{follow}}},'sort':{{'desc':'at'}}}}", PositionOf, Enumerable.Range(from + 1, hops).Reverse()),
            1 => ($"{{{follow},'to':{At(from + hops)}}},'paths':'{(random.Next(2) == 0 ? "all" : "shortest")}'}}",
                static path => path.GetProperty("path").GetArrayLength(), [(2 * hops) + 1]),
            2 => ($"{{'nodes':{all},'by':'note','sum':'at'}}",
                static group => group.GetProperty("sum").GetProperty("at").GetProperty("int64").GetInt32(), [last * (last + 1) / 2]),

            // Each iteration separates the rank of one more node of the chain. Equal ranks would come in the order of their creation.
            3 => ($"{{'nodes':{all},'algorithm':{{'name':'page-rank','damping':0.9,'iterations':{last}}},'sort':'rank'}}",
                PositionOf, Enumerable.Range(0, last + 1)),
            _ => ($"{{'nodes':{all},'algorithm':{{'name':'bfs','from':{At(from)},'direction':'both'}},'sort':'at'}}",
                static node => node.GetProperty("depth").GetInt32(), Enumerable.Range(-from, last + 1).Select(Math.Abs)),
        };
    }

    private async Task ExportAsync(Random random, ulong importedAt, CancellationToken stop)
    {
        string format = random.GetItems(["csv&of=nodes", "csv&of=edges", "graphml"], 1)[0];
        if (await AskAsync(new HttpRequest("GET", $"/export?at-least={importedAt}&format={format}"), stop)
            is not { Text: var text })
        {
            return;
        }

        IEnumerable<string[]> Rows() => text.Split('\n').Skip(1).Select(static row => row.TrimEnd().Replace("\"", "").Split(','));
        (int expected, int found) = format switch
        {
            "csv&of=nodes" =>
                (graph.EdgeCount + 1, Rows().Count(row => row.Contains(graph.Name) && row.Contains($"'{ImportedGraph.Note}"))),
            "csv&of=edges" => (graph.EdgeCount, Rows().Count(row => row.Contains(graph.Name))),
            _ => ((2 * graph.EdgeCount) + 1, XElement.Parse(text).Descendants().Count(IsOfGraph)),
        };
        Compare("export", $"elements in {format}", $"{expected}", $"{found}");
    }

    private bool IsOfGraph(XElement element) => element.Name.LocalName is "node" or "edge"
        && element.Attributes().Select(static one => one.Value).Concat(element.Elements().Select(static one => one.Value))
            .Any(value => value.TrimStart(':') == graph.Name);

    // However often the upsert is sent, and whatever the outcome of each attempt, only one node exists.
    private async Task UpsertAsync(CancellationToken stop)
    {
        string command = $$$"""{"operations":[{"upsert-node":{"label":"upserted","key":"{{{graph.Name}}}","value":"unique"}}]}""";
        if (await AskAsync(new HttpRequest("POST", "/commands?acknowledgement=quorum", command), stop) is not { } reply)
        {
            return;
        }

        JsonProperty result = reply.Json.GetProperty("results")[0].EnumerateObject().Single();
        if (_upserted is not null)
        {
            Compare("upsert", command, $"updated {_upserted}", $"{result.Name} {result.Value}");
        }

        _upserted = result.Value.GetString()!;
        if (await AskAsync(new HttpRequest("GET", $"/indexes?at-least={HttpVisitor.EntryOf(_upserted)}"), stop) is { } listed)
        {
            IEnumerable<string> states = listed.Json.GetProperty("indexes").EnumerateArray()
                .Where(index => index.GetProperty("key").ValueEquals(graph.Name))
                .Select(static index => $"{index.GetProperty("finished")} {index.GetProperty("entries")}");
            Compare("index", "finished, entries", $"True {graph.EdgeCount + 2}", string.Concat(states));
        }
    }

    /// <summary>Returns the response, or null if a fault prevented it.</summary>
    private async Task<HttpReply?> AskAsync(HttpRequest request, CancellationToken stop) =>
        await ask(request, stop) is { IsComplete: true, Status: 200 } reply ? reply : null;

    private void Compare(string kind, string subject, string expected, string found)
    {
        world.Count($"http.compared-{kind}");
        if (found != expected)
        {
            world.Fail(ViolationClass.Safety, $"http.{kind}-differs", $"graph {graph.Name}: {subject}: '{found}' instead of '{expected}'");
        }
    }
}
