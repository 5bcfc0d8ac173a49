// A client repeats one import until it is acknowledged, sometimes twice concurrently, and sometimes again afterwards. An export never
// contains an element twice, and from the acknowledged index onwards, exports and searches match the model exactly.

using System.Text.Json;
using SimGraph.Properties.Http;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Imports a graph and compares exports and searches with it. Survives reboots of its client.</summary>
internal sealed class HttpImportCheck(
    World world, HttpPlan plan, ImportedGraph graph, CommittedGraph committed, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    private readonly HttpValueCheck _values = new(world, ask);
    private HttpQueryCheck? _queries;
    private ulong _importedAt;
    private int _possibleImports;
    private bool _hasIndex;
    private string[] _edges = [];

    public Task StepAsync(Random random, CancellationToken stop) => random.Next(16) switch
    {
        0 => ExportAsync(stop),
        > 10 when _importedAt == 0 => Join.AllAsync([ImportAsync(patience: null, stop), ImportAsync(patience: null, stop)]),
        var step when step == 1 || _importedAt == 0 => ImportAsync(DrawPatience(random), stop),
        _ when _edges.Length == 0 => ExportAsync(stop),
        2 => ListEdgesAsync(random, stop),
        < 7 when !_hasIndex => DefineIndexAsync(stop),
        < 8 => SearchAsync(random, stop),
        < 12 => _values.TryAsync(random, stop),
        _ => (_queries ??= new HttpQueryCheck(world, graph, SendAsync)).StepAsync(random, _importedAt, _hasIndex, stop),
    };

    // Faults alone rarely hit the short time in which an import writes.
    private TimeSpan? DrawPatience(Random random) =>
        plan.WaitsForImports || random.Next(4) == 0 ? null : TimeSpan.FromMilliseconds(random.Next(5, 300));

    private async Task ImportAsync(TimeSpan? patience, CancellationToken stop)
    {
        bool wasImported = _importedAt > 0;
        _possibleImports++;
        HttpReply reply = await SendAsync(graph.Request with { Patience = patience }, stop);
        if (reply is not { IsComplete: true, Status: 200, Lines: [var summary] })
        {
            _possibleImports -= reply.MayBeApplied ? 0 : 1;
            Require(
                _possibleImports > 0 || !committed.ReadCurrent().Nodes.Values.Any(labels => labels.Contains(graph.Name)),
                "http.refused-import-applied", "every import was reported as not applied, but the members have applied some of its nodes");
            await (_possibleImports == 0 ? ExportAsync(stop) : Task.CompletedTask);
            return;
        }

        world.Count("http.imports");
        Require(!wasImported || summary.GetProperty("repeated").GetBoolean(), "http.imported-twice", $"a retry returned {summary}");
        _importedAt = _importedAt == 0 ? summary.GetProperty("index").GetUInt64() : _importedAt;
    }

    private async Task ExportAsync(CancellationToken stop)
    {
        if (await AskAsync(new HttpRequest("GET", $"/export?at-least={_importedAt}"), stop) is not [var header, .. var lines])
        {
            return;
        }

        Require(
            lines.Length == Count("nodes") + Count("edges") + Count("indexes"), "http.part-for-the-whole",
            $"an export that ended normally has {lines.Length} lines after {header}");
        Dictionary<string, int> positions = [];
        List<string> found = [];
        List<string> edges = [];
        foreach (JsonElement line in lines)
        {
            if (line.TryGetProperty("labels", out JsonElement labels) && labels.GetArrayLength() > 0 && labels[0].ValueEquals(graph.Name))
            {
                JsonElement properties = line.GetProperty("properties");
                JsonProperty number = properties.GetProperty(graph.Name).EnumerateObject().Single();
                int position = positions[Text(line, "node")] = properties.GetProperty("at").GetProperty("int64").GetInt32();
                found.Add(ImportedGraph.NodeLine(position, number.Name, number.Value.GetDecimal()));
            }
            else if (line.TryGetProperty("type", out JsonElement type) && type.ValueEquals(graph.Name))
            {
                edges.Add(Text(line, "edge"));
                found.Add(ImportedGraph.EdgeLine(
                    positions.GetValueOrDefault(Text(line, "from"), -1), positions.GetValueOrDefault(Text(line, "to"), -1)));
            }
        }

        world.Count("http.exports");
        string[] missing = [.. graph.Elements.Where(element => !found.Remove(element))];
        Require(
            found.Count == 0 && (_importedAt == 0 || missing.Length == 0), "http.export-differs",
            $"an export has the extra elements [{string.Join(", ", found)}] and lacks [{string.Join(", ", missing)}]");
        Require(
            _possibleImports > 0 || missing.Length == graph.Elements.Count(), "http.refused-import-applied",
            "every import was reported as not applied, but an export contains imported elements");
        _edges = _importedAt == 0 ? [] : [.. edges];

        int Count(string kind) => header.GetProperty(kind).GetInt32();
    }

    private async Task ListEdgesAsync(Random random, CancellationToken stop)
    {
        if (await ReadPagesAsync($"/edges?limit={random.Next(2, 20)}", "edges", stop) is { } listed)
        {
            world.Count("http.edge-lists");
            Require(
                listed.Where(_edges.Contains).SequenceEqual(_edges), "http.edge-unlisted",
                $"{string.Join(", ", listed)} for {string.Join(", ", _edges)}");
        }
    }

    /// <summary>The ids on all pages of a search; null if a fault prevented one.</summary>
    private async Task<List<string>?> ReadPagesAsync(string target, string member, CancellationToken stop)
    {
        List<string> ids = [];
        while (await AskAsync(new HttpRequest("GET", target), stop) is [var page])
        {
            ids.AddRange(page.GetProperty(member).EnumerateArray().Select(static id => id.GetString()!));
            if (!page.TryGetProperty("next", out _))
            {
                return ids;
            }

            target = Text(page, "next");
        }

        return null;
    }

    private async Task DefineIndexAsync(CancellationToken stop)
    {
        string command = $$$"""{"operations":[{"define-index":{"of":"nodes","key":"{{{graph.Name}}}"}}]}""";
        _hasIndex = await ask(new HttpRequest("POST", "/commands?acknowledgement=quorum", command), stop) is { Status: 200 or 409 };
    }

    private async Task SearchAsync(Random random, CancellationToken stop)
    {
        // Two positions apart, because neighbours may have the same value.
        int first = random.Next(ImportedGraph.Numbers.Length - 2);
        string from = ImportedGraph.Numbers[first];
        string to = ImportedGraph.Numbers[random.Next(first + 2, ImportedGraph.Numbers.Length)];
        string query = $$"""{"nodes":{"label":"{{graph.Name}}","where":{"{{graph.Name}}":{"from":{{from}},"to":{{to}} } } } }""";
        HttpRequest request = _hasIndex && random.Next(2) == 0
            ? new HttpRequest("GET", $"/nodes?property={graph.Name}&from={from}&to={to}&limit={1 << random.Next(4)}")
            : new HttpRequest("POST", $"/query?at-least={_importedAt}", query);
        int? count = request.Method == "GET" ? (await ReadPagesAsync(request.Target, "nodes", stop))?.Count
            : await AskAsync(request, stop) is [.. var nodes, var last] && last.TryGetProperty("end", out _) ? nodes.Length
            : null;
        if (count is not null)
        {
            world.Count("http.ranges");
            int expected = graph.CountBetween(from, to);
            Require(count == expected, "http.range-differs", $"{request.Target} finds {count} nodes from {from} to {to}, not {expected}");
        }
    }

    private static string Text(JsonElement line, string member) => line.GetProperty(member).GetString()!;

    /// <summary>Returns the lines of a successful response, or none if a fault prevented it.</summary>
    private async Task<JsonElement[]> AskAsync(HttpRequest request, CancellationToken stop) =>
        await SendAsync(request, stop) is { IsComplete: true, Status: 200 } reply ? reply.Lines : [];

    private async Task<HttpReply> SendAsync(HttpRequest request, CancellationToken stop)
    {
        HttpReply reply = await ask(request, stop);
        Require(reply.Status == 200 || reply.IsCausedByFault, "http.unexpected-answer", $"{request.Target}: {reply.Status} {reply.Text}");
        return reply;
    }

    private void Require(bool condition, string violation, string detail)
    {
        if (!condition)
        {
            world.Fail(ViolationClass.Safety, violation, $"graph {graph.Name}: {detail}");
        }
    }
}
