using System.Collections.Immutable;
using System.Text;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Writes a value in one of the forms of docs/database/http.md, and reads it back.</summary>
internal sealed class HttpValueCheck(World world, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    private const string Strings = "Prefer: large-integers=strings";

    /// <summary>A value that must be refused has null as its returned form.</summary>
    private static readonly ImmutableArray<(string Sent, string Headers, string? Returned)> Cases =
    [
        ("""{"int64":"9007199254740993"}""", "", """{"int64":9007199254740993}"""),
        ("9007199254740993", Strings, """{"int64":"9007199254740993"}"""),
        ("""{"int64s":[9007199254740991,-9007199254740993]}""", Strings, """{"int64s":[9007199254740991,"-9007199254740993"]}"""),
        ("9007199254740992.0", Strings, """{"float64":9007199254740992}"""),
        ("""{"timestamp":"2026-12-18T17:24:09.123Z"}""", "", """{"timestamp":"2026-12-18T17:24:09.1230000Z"}"""),
        ("""{"timestamp":"2026-12-18T18:24:09+01:00"}""", "", """{"timestamp":"2026-12-18T17:24:09.0000000Z"}"""),
        ("1e400", "", null),
        ("9223372036854775808", "", null),
        ("""1,"value":2""", "", null),
    ];

    /// <summary>Larger than a connection's buffer when memory is scarce, so it needs the shared memory of the node's port.</summary>
    private static readonly string LongText = $$"""{"text":"{{new string('x', 1_200)}}"}""";

    public Task TryAsync(Random random, CancellationToken stop) => TryAsync(Cases[random.Next(Cases.Length)], random, stop);

    public Task TryLongTextAsync(Random random, CancellationToken stop) => TryAsync((LongText, "", LongText), random, stop);

    private async Task TryAsync((string Sent, string Headers, string? Returned) value, Random random, CancellationToken stop)
    {
        (string sent, string headers, string? returned) = value;
        string byteOrderMark = random.Next(2) == 0 ? "\uFEFF" : string.Empty;
        var request = new HttpRequest("POST", "/nodes", $$"""{{byteOrderMark}}{"properties":{"value":{{sent}} } }""")
        {
            Encoding = byteOrderMark.Length > 0 && random.Next(2) == 1 ? Encoding.Unicode : Encoding.UTF8,
            Compressions = random.Next(4) switch { 1 => 1, 2 => 2, _ => 0 },
        };
        HttpReply reply = await ask(request, stop);
        if (returned is not null && reply is { IsComplete: true, Status: 201 })
        {
            reply = await ask(new HttpRequest("GET", $"/nodes/{reply.Json.GetProperty("node")}") { Headers = headers }, stop);
        }

        if (reply.IsCausedByFault)
        {
            return;
        }

        world.Count("http.values");
        if (returned is null ? reply.Status != 400 : reply.Status != 200 || !reply.Text.Contains(returned, StringComparison.Ordinal))
        {
            world.Fail(
                ViolationClass.Safety, "http.value-differs", $"{sent} gave {reply.Status} {reply.Text}, not {returned ?? "a refusal"}");
        }
    }
}
