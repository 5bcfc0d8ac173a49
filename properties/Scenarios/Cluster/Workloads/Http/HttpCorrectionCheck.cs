// A client imports versions of one table, abandons some of the imports, and deletes imported elements in between. No export has a row
// twice. After an import is acknowledged, an export has exactly its rows, with the values and directions that their author sees.
// It also has the node to which the client has given the label of import records.

using System.Text.Json;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Checks imports that are corrected, or repeated after a delete. Survives reboots of its client.</summary>
internal sealed class HttpCorrectionCheck(World world, string client, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    private const int Rows = 3;
    private const int ImportsPerStep = 3;

    /// <summary>A request that deletes may arrive late, so the client continues with another table unless it knows the outcome.</summary>
    private int _table;
    private bool _mayDelete;
    private int _version;
    private bool _isImported;
    private string? _lookAlike;

    private string Label => $"table-{client}-{_table}";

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

    private async Task ChangeAndImportAsync(Random random, CancellationToken stop)
    {
        if (_mayDelete)
        {
            (_table, _mayDelete, _isImported) = (_table + 1, false, false);
        }

        if (_isImported && random.Next(2) == 0)
        {
            await DeleteAsync(random, stop);
        }
        else
        {
            _version += random.Next(2);
        }

        if (!_mayDelete)
        {
            await ImportAsync(random, stop);
        }
    }

    private async Task ImportAsync(Random random, CancellationToken stop)
    {
        bool replaces = _mayDelete = random.Next(3) == 0;
        string part = $"--part\r\nContent-Disposition: form-data; name=\"{Label}\"\r\n";
        string[] lines =
        [
            part, "id;size;code;table", .. Enumerable.Range(0, Rows).Select(row => $"{row};{_version},5;00{row};{Label}"),
            part, "Source,Target,Type", "0,1,Undirected", "1,2,Directed", "--part--",
        ];
        HttpRequest request = new("POST", $"/import?format=csv{(replaces ? "&earlier=delete" : "")}", $"{string.Join("\r\n", lines)}\r\n")
        {
            Headers = "Content-Type: multipart/form-data; boundary=part",
            Patience = !replaces && random.Next(3) == 0 ? TimeSpan.FromMilliseconds(random.Next(5, 300)) : null,
        };
        HttpReply reply = await ask(request, stop);
        if (reply.IsCausedByFault)
        {
            _mayDelete &= reply.MayBeApplied;
            return;
        }

        // An abandoned import that arrives late may replace a record that has no elements yet.
        Require(
            reply.Status == 200 || reply.Text.Contains("start the import again", StringComparison.Ordinal)
                || (!replaces && reply.Text.Contains("earlier=delete", StringComparison.Ordinal)),
            "http.unexpected-answer", $"{request.Target}: {reply.Status} {reply.Text}");
        world.Count(reply.Status == 200 ? "http.corrections-imported" : "http.corrections-refused");
        _mayDelete &= reply.Status != 200;
        _isImported |= reply.Status == 200;
        await CompareAsync(reply.Status == 200 ? reply.Json.GetProperty("index").GetUInt64() : null, stop);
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
            _mayDelete = true;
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
                string row = rows[Text(line, "node")] = Text(values.GetProperty("id"), "text");
                found.Add($"{row} {values.GetProperty("size")} {values.GetProperty("code")}");
            }
            else if (line.TryGetProperty("type", out JsonElement type) && type.ValueEquals(Label))
            {
                found.Add($"{rows[Text(line, "from")]}>{rows[Text(line, "to")]}");
            }
        }

        string[] expected =
        [
            .. Enumerable.Range(0, Rows).Select(row => $$"""{{row}} {"float64":{{_version}}.5} {"text":"00{{row}}"}"""),
            "0>1", "1>0", "1>2",
        ];
        Require(rows.Values.Distinct().Count() == rows.Count, "http.imported-twice", $"an export has {string.Join(", ", found)}");
        Require(
            importedAt is null || found.Order(StringComparer.Ordinal).SequenceEqual(expected.Order(StringComparer.Ordinal)),
            "http.export-differs", $"after an import, an export has [{string.Join(", ", found)}], not [{string.Join(", ", expected)}]");
    }

    private void Require(bool condition, string violation, string detail)
    {
        if (!condition)
        {
            world.Fail(ViolationClass.Safety, violation, $"{Label}: {detail}");
        }
    }
}
