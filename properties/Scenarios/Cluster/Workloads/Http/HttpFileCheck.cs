// A client imports one value of each kind, exports the graph as CSV and GraphML, and imports its own lines of those files under other
// labels. Every copy must equal the original and exist exactly once, even though imports are repeated, interrupted and run concurrently.

using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Checks file round trips and files that must be refused. Survives reboots of its client.</summary>
internal sealed class HttpFileCheck
{
    private const string GraphMlEnd = "</graph></graphml>";
    private const int ProgressRequests = 4;

    /// <summary>Values in the form that responses use (docs/database/http.md).</summary>
    private static readonly ImmutableArray<string> Values =
    [
        """{"text":"=1+1"}""", """{"text":"'-x"}""", """{"text":" a,\"b\";<c>&"}""", """{"text":""}""", """{"int64":-9007199254740993}""",
        """{"float64":0.1}""", """{"float64":"0x7ff0000000000000"}""", """{"boolean":false}""", """{"bytes":"AAH/"}""",
        """{"timestamp":"2026-12-18T17:24:09.1230000Z"}""", """{"texts":["a","b"]}""", """{"texts":["a;b"]}""", """{"texts":[]}""",
        """{"text":"01234"}""", """{"text":"x;=1+1"}""",
        """{"int64s":[1,-2]}""", """{"int64s":[]}""", """{"float64s":[0.5,2.5]}""", """{"booleans":[true,false]}""",
    ];

    private readonly World _world;
    private readonly Func<HttpRequest, CancellationToken, Task<HttpReply>> _ask;
    private readonly HttpCorrectionCheck _corrections;
    private readonly string _name;
    private readonly string _properties;
    private readonly List<FileImport> _imports = [];

    public HttpFileCheck(World world, string client, bool isLarge, Random random, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
    {
        _world = world;
        _ask = ask;
        _name = $"file-{client}";
        _corrections = new HttpCorrectionCheck(world, client, ask);

        // Five of the largest texts exceed one import batch.
        IEnumerable<string> values = Values.Where(_ => random.Next(4) > 0)
            .Concat(Enumerable.Repeat($$"""{"text":"{{new string('x', 60_000)}}"}""", isLarge ? 5 : 0));
        _properties = $$"""{"indexed":{"int64":1},"client":{"text":"{{client}}"}"""
            + string.Concat(values.Select(static (value, i) => $",\"p{i}\":{value}")) + "}";
        string[] lines =
        [
            """{"format":"simgraph-graph","version":1,"nodes":1,"edges":1,"indexes":1}""",
            """{"index":"node","key":"indexed"}""",
            $$"""{"node":"1","labels":["{{_name}}"],"properties":{{_properties}}}""",
            $$"""{"edge":"2","from":"1","to":"1","type":"{{_name}}","properties":{{_properties}}}""",
        ];
        _imports.Add(new FileImport(_name, Post("jsonl", lines), Elements: 2));
    }

    private ulong ImportedAt => _imports.Max(static import => import.Index);

    public Task StepAsync(Random random, CancellationToken stop) => random.Next(8) switch
    {
        6 or 7 => _corrections.StepAsync(random, stop),
        0 => CompareAsync(stop),
        1 => SendFaultyAsync(random, stop),
        _ when _imports[^1].Index == 0 => ImportAsync(_imports[^1], random, stop),
        _ when _imports.Count < 3 => CopyAsync(_imports.Count == 1 ? "csv" : "graphml", stop),
        _ => random.Next(2) == 0 ? CompareAsync(stop) : SendFaultyAsync(random, stop),
    };

    private static HttpRequest Post(string format, IEnumerable<string> lines) =>
        new("POST", $"/import?format={format}", $"{string.Join('\n', lines)}\n");

    private Task ImportAsync(FileImport import, Random random, CancellationToken stop) =>
        Join.AllAsync([ImportAsync(import, stop), random.Next(2) == 0 ? ImportAsync(import, stop) : WatchAsync(stop)]);

    private async Task ImportAsync(FileImport import, CancellationToken stop)
    {
        if (await AskAsync(import.Request, stop) is { } reply)
        {
            _world.Count("http.files-imported");
            int elements = reply.Json.GetProperty("nodes").GetInt32() + reply.Json.GetProperty("edges").GetInt32();
            Require(elements == import.Elements, "http.import-miscounted", $"{import.Label} returned {reply.Text}");
            import.Index = Math.Max(import.Index, reply.Json.GetProperty("index").GetUInt64());
        }
    }

    private async Task WatchAsync(CancellationToken stop)
    {
        // The first request usually overtakes the upload, and each may go to another member.
        for (int i = 0; i < ProgressRequests && await AskAsync(new HttpRequest("GET", "/imports"), stop) is { } reply; i++)
        {
            foreach (JsonElement running in reply.Json.GetProperty("imports").EnumerateArray())
            {
                bool isWriting = running.TryGetProperty("total", out JsonElement total);
                Require(
                    isWriting == running.GetProperty("phase").ValueEquals("writing")
                        && (!isWriting || running.GetProperty("elements").GetInt64() <= total.GetInt64()),
                    "http.import-progress", $"a running import is shown as {running}");
            }
        }
    }

    /// <summary>
    /// Exports a file and keeps it for importing, because a later export may have other columns and would count as a different import.
    /// </summary>
    private async Task CopyAsync(string format, CancellationToken stop)
    {
        bool isCsv = format == "csv";
        string target = $"/export?format={format}{(isCsv ? "&of=nodes" : string.Empty)}&at-least={ImportedAt}";
        if (await AskAsync(new HttpRequest("GET", target), stop) is not { } reply)
        {
            return;
        }

        string label = _name.Replace("file", format, StringComparison.Ordinal);
        string[] lines = reply.Text.Replace(GraphMlEnd, string.Empty, StringComparison.Ordinal).Split('\n');
        IEnumerable<string> head = isCsv ? lines[..1] : lines.TakeWhile(static line => !line.StartsWith("<node", StringComparison.Ordinal));
        IEnumerable<string> own = lines.Where(line => line.Contains(_name, StringComparison.Ordinal))
            .Select(line => line.Replace(_name, label, StringComparison.Ordinal));
        HttpRequest copy = Post(format, [.. head, .. own, isCsv ? string.Empty : GraphMlEnd]);
        _imports.Add(new FileImport(label, copy, Elements: isCsv ? 1 : 2));
    }

    private async Task CompareAsync(CancellationToken stop)
    {
        if (await AskAsync(new HttpRequest("GET", $"/export?at-least={ImportedAt}"), stop) is not { Lines: var lines })
        {
            return;
        }

        _world.Count("http.files-compared");
        JsonElement original = JsonElement.Parse(_properties);
        Require(!lines.Any(static line => LabelOf(line) == FaultyFile.Label), "http.faulty-file-imported", "a refused file left elements");
        foreach (FileImport import in _imports)
        {
            JsonElement[] found =
                [.. lines.Where(line => LabelOf(line) == import.Label).Select(static line => line.GetProperty("properties"))];
            Require(
                import.Index == 0 ? found.Length <= import.Elements
                    : found.Length == import.Elements && found.All(properties => JsonElement.DeepEquals(properties, original)),
                "http.copy-differs",
                $"{import.Label} has {Shortened(string.Join(", ", found))}, and the original {Shortened(_properties)}");
        }
    }

    private async Task SendFaultyAsync(Random random, CancellationToken stop)
    {
        // A value that is too long for an index is refused only once the index exists.
        FaultyFile file = FaultyFile.All[random.Next(_imports[0].Index == 0 ? 1 : 0, FaultyFile.All.Length)];
        HttpReply reply = await _ask(file.Request, stop);
        if (!reply.IsCausedByFault)
        {
            _world.Count("http.files-refused");
            Require(
                reply.Status == file.Status && reply.Text.Contains(file.Reason, StringComparison.Ordinal), "http.faulty-file-misjudged",
                $"{Shortened(file.Request.Body)} returned {reply.Status} {reply.Text}, not {file.Status} with '{file.Reason}'");
        }
    }

    private static string? LabelOf(JsonElement line) => line.TryGetProperty("type", out JsonElement type) ? type.GetString()
        : line.TryGetProperty("labels", out JsonElement labels) && labels.GetArrayLength() == 1 ? labels[0].GetString()
        : null;

    private static string Shortened(string text) => text[..Math.Min(text.Length, 2_000)];

    /// <summary>Returns the response, or null if a fault prevented it.</summary>
    private async Task<HttpReply?> AskAsync(HttpRequest request, CancellationToken stop)
    {
        HttpReply reply = await _ask(request, stop);
        Require(reply.Status == 200 || reply.IsCausedByFault, "http.unexpected-answer", $"{request.Target}: {reply.Status} {reply.Text}");
        return reply is { IsComplete: true, Status: 200 } ? reply : null;
    }

    private void Require(bool condition, string violation, string detail)
    {
        if (!condition)
        {
            _world.Fail(ViolationClass.Safety, violation, $"{_name}: {detail}");
        }
    }

    private sealed record FileImport(string Label, HttpRequest Request, int Elements)
    {
        /// <summary>The highest log index that acknowledged the import; 0 until then.</summary>
        public ulong Index { get; set; }
    }
}
