using System.Globalization;
using System.Text.Json;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Reads some lines of a member's audit log, and then expects the matching ones in another format and with a filter.</summary>
internal static class HttpAuditExportCheck
{
    private const int LinesMax = 8;

    public static async Task RunAsync(
        Machine member, Func<HttpRequest, CancellationToken, Task<HttpReply?>> ask, Random random, CancellationToken stop)
    {
        string range = $"after={random.Next(4 * LinesMax)}&limit={LinesMax}";
        if (await ask(new("GET", $"/audit?{range}"), stop) is not { Lines: [_, ..] lines })
        {
            return;
        }

        string name = random.GetItems(["actor", "action", "from", "until"], 1)[0];
        string field = name is "from" or "until" ? "time" : name;
        string value = lines[random.Next(lines.Length)].GetProperty(field).GetString()!;
        string format = random.GetItems(["jsonl", "json", "csv", "syslog"], 1)[0];
        string target = $"/audit?format={format}&{range}&{name}={Uri.EscapeDataString(value)}";

        if (await ask(new("GET", target), stop) is not { } reply)
        {
            return;
        }

        member.World.Count("http.audit-exports");
        long[] expected = [.. lines.Where(line => Matches(name, line.GetProperty(field).GetString()!, value)).Select(SequenceOf)];
        long[] found = [.. SequencesOf(format, reply)];
        if (found.Length > LinesMax || !found.Where(sequence => sequence <= SequenceOf(lines[^1])).SequenceEqual(expected))
        {
            member.World.Fail(
                ViolationClass.Safety, "http.audit-export-differs",
                $"{member.Name}: {target} has the lines {string.Join(' ', found)}, and should begin with {string.Join(' ', expected)}");
        }
    }

    // Times have a fixed width, so their texts sort in the same order.
    private static bool Matches(string filter, string found, string value) => filter switch
    {
        "from" => string.CompareOrdinal(found, value) >= 0,
        "until" => string.CompareOrdinal(found, value) < 0,
        _ => found == value,
    };

    private static long SequenceOf(JsonElement line) => line.GetProperty("seq").GetInt64();

    private static IEnumerable<long> SequencesOf(string format, HttpReply reply)
    {
        string[] rows = reply.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return format switch
        {
            "jsonl" => reply.Lines.Select(SequenceOf),
            "json" => reply.Json.EnumerateArray().Select(SequenceOf),
            "csv" => rows.Skip(1).Select(static row => long.Parse(row.Split(',')[0], CultureInfo.InvariantCulture)),
            _ => rows.Select(static row => long.Parse(row.Split('"')[1], CultureInfo.InvariantCulture)),
        };
    }
}
