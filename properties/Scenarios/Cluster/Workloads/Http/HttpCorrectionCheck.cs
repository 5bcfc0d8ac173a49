// A client imports versions of one table, abandons some of the imports, and deletes imported elements in between. It may begin without a
// key, and then only repeats its first version. With a key, it also sends two imports at once, and the edges on their own. No export has an
// element twice. After an import is acknowledged, an export has exactly its rows, with the values and directions that their author sees.
// It also has the node to which the client has given the label of import records.

using System.Text.Json;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Checks imports that are corrected, or repeated after a delete. Survives reboots of its client.</summary>
internal sealed class HttpCorrectionCheck(World world, string client, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    private const int Rows = 3;
    private const int ImportsPerStep = 3;
    private const int UncertainMax = 4;

    /// <summary>The versions of the imports with an unknown outcome. Each may arrive late, and set its values.</summary>
    private readonly List<int> _uncertain = [];

    /// <summary>A request that deletes may arrive late, so the client continues with another table unless it knows the outcome.</summary>
    private int _table;
    private bool _mayDelete;
    private int _version;
    private bool _isImported;
    private bool _hasDeleted;
    private bool _hasKey;
    private string? _lookAlike;

    private string Label => $"table-{client}-{_table}";

    private string Part => $"--part\r\nContent-Disposition: form-data; name=\"{Label}\"\r\n";

    /// <summary>Equal rows are separate edges, and the last row changes with the version.</summary>
    private string[] Edges =>
        [Part, "Source,Target,Type,size", "0,1,Undirected,", "1,2,Directed,", "1,2,Directed,", $"2,0,Directed,{_version}.5"];

    public async Task StepAsync(Random random, CancellationToken stop)
    {
        const string LookAlike = """{"labels":["simgraph-import"],"properties":{"done":true}}""";
        if (_lookAlike is null
            && await ask(new("POST", "/nodes?acknowledgement=quorum", LookAlike), stop) is { IsComplete: true, Status: 201 } reply)
        {
            _lookAlike = Text(reply.Json, "node");
        }

        for (int i = 0; i < ImportsPerStep; i++)
        {
            await ChangeAndImportAsync(random, stop);
        }
    }

    private static string Text(JsonElement line, string member) => line.GetProperty(member).GetString()!;

    private static string SizeOf(int version) => $$"""{"float64":{{version}}.5}""";

    private async Task ChangeAndImportAsync(Random random, CancellationToken stop)
    {
        if (_table == 0 || _mayDelete || _uncertain.Count > UncertainMax)
        {
            (_table, _mayDelete, _isImported, _hasDeleted, _hasKey) = (_table + 1, false, false, false, random.Next(2) == 0);
            _uncertain.Clear();
        }

        if (_isImported && random.Next(2) == 0)
        {
            await DeleteAsync(random, stop);
        }
        else if (random.Next(2) == 0 && (_hasKey || (_isImported && _uncertain.Count == 0)))
        {
            (_version, _hasKey) = (_version + 1, true);
        }

        if (_mayDelete)
        {
            return;
        }

        ulong? importedAt = (_hasKey ? random.Next(4) : 0) switch
        {
            1 => await ImportTwiceAsync(random, stop),
            2 => await ImportAsync(Nodes(random), "", random, stop) is null ? null
                : await ImportAsync(Edges, random.Next(2) == 0 ? "" : "&create-ends=true", random, stop),
            _ => await ImportAsync([.. Nodes(random), .. Edges], "", random, stop),
        };
        _isImported |= importedAt is not null;
        await CompareAsync(importedAt, stop);
    }

    /// <summary>An id is the same key as a text and as an integer.</summary>
    private string[] Nodes(Random random) =>
    [
        Part, $"{(_hasKey && random.Next(2) == 0 ? "id:int" : "id")};size;code;table",
        .. Enumerable.Range(0, Rows).Select(row => $"{row};{_version},5;00{row};{Label}"),
    ];

    private async Task<ulong?> ImportTwiceAsync(Random random, CancellationToken stop)
    {
        Task<ulong?>[] both = [.. Enumerable.Range(0, 2).Select(_ => ImportAsync([.. Nodes(random), .. Edges], "", random, stop))];
        await Join.AllAsync(both);
        return await both[0] ?? await both[1];
    }

    /// <summary>Returns the log index of the import, if it is acknowledged.</summary>
    private async Task<ulong?> ImportAsync(string[] lines, string options, Random random, CancellationToken stop)
    {
        string target = _hasKey ? $"/import?format=csv&key={Label}=id&edges=update{options}" : "/import?format=csv";
        HttpRequest request = new("POST", target, $"{string.Join("\r\n", lines)}\r\n--part--\r\n")
        {
            Headers = "Content-Type: multipart/form-data; boundary=part",
            Patience = random.Next(4) == 0 ? TimeSpan.FromMilliseconds(random.Next(5, 300)) : null,
        };

        // Added before the request, because the client may crash while it waits.
        _uncertain.Add(_version);
        HttpReply reply = await ask(request, stop);
        if (!reply.MayBeApplied)
        {
            _uncertain.Remove(_version);
        }

        if (reply.IsCausedByFault)
        {
            return null;
        }

        // Without a key, an import is refused if only some of its elements are left. One that arrives late may start it again.
        Require(
            reply.Status == 200 || (!_hasKey && _hasDeleted && reply.Code == "refused"),
            "http.unexpected-answer", $"{request.Target}: {reply.Status} {reply.Text}");
        world.Count(reply.Status != 200 ? "http.corrections-refused" : _hasKey ? "http.keyed-imports" : "http.corrections-imported");
        return reply.Status == 200 ? reply.Json.GetProperty("index").GetUInt64() : null;
    }

    private async Task DeleteAsync(Random random, CancellationToken stop)
    {
        (string kind, string by) = random.Next(3) == 0 ? ("edge", "type") : ("node", "label");
        if (await ask(new HttpRequest("GET", $"/{kind}s?{by}={Label}"), stop) is not { IsComplete: true, Status: 200 } listed)
        {
            return;
        }

        string[] operations =
        [
            .. listed.Json.GetProperty($"{kind}s").EnumerateArray().Take(random.Next(2) == 0 ? 1 : Rows)
                .Select(id => $$$"""{"delete-{{{kind}}}":{"{{{kind}}}":"{{{id}}}"}}"""),
        ];
        if (operations.Length > 0)
        {
            _mayDelete = _hasDeleted = true;
            string command = $$"""{"operations":[{{string.Join(',', operations)}}]}""";
            _mayDelete = await ask(new HttpRequest("POST", "/commands?acknowledgement=quorum", command), stop)
                is not { IsComplete: true, Status: 200 };
        }
    }

    private async Task CompareAsync(ulong? importedAt, CancellationToken stop)
    {
        if (await ask(new HttpRequest("GET", $"/export?at-least={importedAt ?? 0}"), stop) is not { IsComplete: true, Status: 200 } reply)
        {
            return;
        }

        Require(
            importedAt is null || _lookAlike is null
                || reply.Lines.Any(line => line.TryGetProperty("node", out JsonElement node) && node.ValueEquals(_lookAlike)),
            "http.export-differs", $"an export lacks node {_lookAlike}, which a client has created with the label of import records");
        Dictionary<string, string> rows = [];
        List<string> found = [];
        foreach (JsonElement line in reply.Lines)
        {
            if (line.TryGetProperty("labels", out JsonElement labels) && labels.GetArrayLength() > 0 && labels[0].ValueEquals(Label))
            {
                JsonElement values = line.GetProperty("properties");
                string row = rows[Text(line, "node")] = $"{values.GetProperty("id").EnumerateObject().Single().Value}";
                found.Add($"{row} {Settled(values.GetProperty("size"))} {values.GetProperty("code")}");
            }
            else if (line.TryGetProperty("type", out JsonElement type) && type.ValueEquals(Label))
            {
                string size = line.GetProperty("properties").TryGetProperty("size", out JsonElement value) ? Settled(value) : "";
                found.Add($"{rows[Text(line, "from")]}>{rows[Text(line, "to")]}{size}");
            }
        }

        string[] expected =
        [
            .. Enumerable.Range(0, Rows).Select(row => $$"""{{row}} {{SizeOf(_version)}} {"text":"00{{row}}"}"""),
            "0>1", "1>0", "1>2", "1>2", $"2>0{SizeOf(_version)}",
        ];
        Require(
            rows.Values.Distinct().Count() == rows.Count
                && found.CountBy(static one => one).All(same => same.Value <= Math.Max(1, expected.Count(same.Key))),
            "http.imported-twice", $"an export has {string.Join(", ", found)}");
        Require(
            importedAt is null || found.Order(StringComparer.Ordinal).SequenceEqual(expected.Order(StringComparer.Ordinal)),
            "http.export-differs", $"after an import, an export has [{string.Join(", ", found)}], not [{string.Join(", ", expected)}]");
    }

    private string Settled(JsonElement size) => _uncertain.Select(SizeOf).Contains($"{size}") ? SizeOf(_version) : $"{size}";

    private void Require(bool condition, string violation, string detail)
    {
        if (!condition)
        {
            world.Fail(ViolationClass.Safety, violation, $"{Label}: {detail}");
        }
    }
}
