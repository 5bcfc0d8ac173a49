using System.Globalization;
using System.Text.Json;
using SimGraph.Simulation.Kernel;
using State = SimGraph.Properties.Cluster.Workloads.Http.CommittedGraph.State;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// Counts, lists and exports the entire graph while other requests change it. Each response must equal a state that was current during the
/// request.
/// </summary>
/// <param name="world">Receives violations.</param>
/// <param name="graph">The model.</param>
/// <param name="askMember">Sends a request to a member, and returns its successful response or null.</param>
/// <param name="askAny">The same, but may also choose the read replica.</param>
internal sealed class HttpGraphCheck(World world, CommittedGraph graph, HttpGraphCheck.Ask askMember, HttpGraphCheck.Ask askAny)
{
    private const int PagesMax = 12;

    public delegate Task<HttpReply?> Ask(HttpRequest request, CancellationToken stop);

    public Task CountAsync(CancellationToken stop) => CompareAsync(
        askMember, new("GET", "/count"), static reply => $"{reply.Json.GetProperty("nodes")}", static state => $"{state.Nodes.Count}",
        stop);

    public Task ReadAsync(Random random, CancellationToken stop) => random.Next(6) switch
    {
        0 => ScanAsync(AskLocal(random), new("GET", "/scan"), "node", static state => state.Nodes.Keys, stop),
        1 => ScanAsync(AskLocal(random), new("POST", "/query", """{"nodes":{}}"""), "node", static state => state.Nodes.Keys, stop),
        2 => ScanAsync(AskLocal(random), new("POST", "/query", """{"edges":{}}"""), "edge", static state => state.Edges.Keys, stop),
        3 => CountLabelsAsync(AskLocal(random), stop),
        _ => ListAsync(random, stop),
    };

    public Task ExportAsync(Random random, CancellationToken stop)
    {
        return random.Next(8) switch
        {
            0 => AskAsync("csv&of=nodes", static text => $"{Rows(text)}", static state => $"{state.Nodes.Count}"),
            1 => AskAsync("csv&of=edges", static text => $"{Rows(text)}", static state => $"{state.Edges.Count}"),
            < 6 =>
                AskAsync("graphml", static text => $"{text.AsSpan().Count("<node ")} and {text.AsSpan().Count("<edge ")}", Sizes),
            _ => AskAsync("jsonl", static text => $"{text.AsSpan().Count("\n{\"node\"")} and {text.AsSpan().Count("\n{\"edge\"")}", Sizes),
        };

        Task AskAsync(string format, Func<string, string> read, Func<State, string> expect) =>
            CompareAsync(AskLocal(random), new("GET", $"/export?format={format}"), reply => read(reply.Text), expect, stop);
        static string Sizes(State state) => $"{state.Nodes.Count} and {state.Edges.Count}";

        // Every second part between quotation marks is inside a field, where a line break ends no row.
        static int Rows(string text) => text.Split('"').Where(static (_, i) => i % 2 == 0)
            .Sum(static part => part.AsSpan().Count('\n')) - 1;
    }

    /// <summary>Each line of a change stream accounts for all commands up to its index. This includes heartbeats.</summary>
    public void CheckChanges(HttpReply reply)
    {
        ulong? last = null;
        foreach (JsonElement line in reply.Status == 200 ? reply.Lines : [])
        {
            if (!line.TryGetProperty("index", out JsonElement number))
            {
                return;
            }

            ulong index = number.GetUInt64();
            ulong firstReported = line.TryGetProperty("missed-from", out JsonElement missed) ? missed.GetUInt64()
                : line.TryGetProperty("operations", out _) ? index : index + 1;
            if (graph.ReadCommands().FirstOrDefault(command => command > last && command < firstReported) is > 0 and ulong skipped)
            {
                world.Fail(ViolationClass.Safety, "http.change-untold", $"a stream skips command {skipped}: {line} follows entry {last}");
            }

            last = index;
        }
    }

    /// <summary>A member is current by default. With <c>at-least</c>, the read replica is too.</summary>
    private Ask AskLocal(Random random) => random.Next(2) == 0 ? askMember : (request, stop) =>
        askAny(
            request with { Target = $"{request.Target}{(request.Target.Contains('?') ? '&' : '?')}at-least={graph.ReadNewest()}" }, stop);

    private Task ScanAsync(Ask ask, HttpRequest request, string kind, Func<State, IEnumerable<ulong>> expect, CancellationToken stop) =>
        CompareAsync(
            ask,
            request,
            reply => reply.Lines is [.. var found, var last] && last.TryGetProperty("end", out _)
                ? string.Join(' ', found.Select(line => IdOf(line.GetProperty(kind))).Order()) : null,
            state => string.Join(' ', expect(state)),
            stop);

    private Task CountLabelsAsync(Ask ask, CancellationToken stop) => CompareAsync(
        ask,
        new("GET", "/labels"),
        static reply =>
            Sorted(reply.Json.GetProperty("labels").EnumerateObject().Select(static label => $"{label.Name}={label.Value}")),
        static state => Sorted(state.Nodes.Values.SelectMany(static labels => labels).CountBy(static label => label)
            .Select(static label => $"{label.Key}={label.Value}")),
        stop);

    /// <summary>Reads the pages near the end, where imports add their hidden records. A small page may hold nothing else.</summary>
    private async Task ListAsync(Random random, CancellationToken stop)
    {
        ulong after = graph.ReadCurrent().Nodes.Keys.SkipLast(random.Next(12)).LastOrDefault();
        int limit = 1 << random.Next(5);
        for (int page = 0; page < PagesMax && after != ulong.MaxValue; page++)
        {
            after = await ComparePageAsync(after, limit, stop);
        }
    }

    /// <summary>A page extends to the id after which the next begins. Returns that id, or the largest number if there is none.</summary>
    private async Task<ulong> ComparePageAsync(ulong after, int limit, CancellationToken stop)
    {
        ulong end = ulong.MaxValue;
        await CompareAsync(
            askMember,
            new("GET", $"/nodes?after={after}&limit={limit}"),
            reply =>
            {
                end = reply.Json.TryGetProperty("next", out JsonElement next)
                    ? ulong.Parse(next.GetString()!.Split('=', '&')[1], CultureInfo.InvariantCulture) : end;
                return string.Join(' ', reply.Json.GetProperty("nodes").EnumerateArray().Select(IdOf));
            },
            state => string.Join(' ', state.Nodes.Keys.Where(id => id > after && id <= end)),
            stop);
        return end;
    }

    private async Task CompareAsync(
        Ask ask, HttpRequest request, Func<HttpReply, string?> read, Func<State, string> expect, CancellationToken stop)
    {
        ulong first = graph.ReadNewest();
        if (await ask(request, stop) is not { } reply || read(reply) is not { } found)
        {
            return;
        }

        world.Count("http.graphs-compared");
        IEnumerable<string> possible = graph.Between(first, graph.ReadNewest()).Select(expect);
        if (!possible.Contains(found))
        {
            world.Fail(
                ViolationClass.Safety, "http.graph-differs",
                $"{request.Method} {request.Target} shows '{found}', but from entry {first} to {graph.ReadNewest()} the graph had "
                    + $"'{string.Join("', '", possible.Distinct().Take(4))}'");
        }
    }

    private static ulong IdOf(JsonElement id) => ulong.Parse(id.GetString()!, CultureInfo.InvariantCulture);

    private static string Sorted(IEnumerable<string> texts) => string.Join(' ', texts.Order(StringComparer.Ordinal));
}
