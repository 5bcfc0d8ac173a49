using System.Text.Json;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Upserts one node twice while a change stream is open. The stream must describe each upsert as its response does.</summary>
/// <param name="world">Receives violations.</param>
/// <param name="key">A property key with a finished index, which no other upsert uses.</param>
/// <param name="ask">Sends a request to a member, and returns its successful response or null.</param>
internal sealed class HttpUpsertCheck(World world, string key, Func<HttpRequest, CancellationToken, Task<HttpReply?>> ask)
{
    // Each upsert sets one property, by whose name its change is recognized.
    private readonly List<(string Property, string Change)> _expected = [];

    public async Task RunAsync(Task<HttpReply> following, CancellationToken stop)
    {
        await Join.AllAsync([following, UpsertTwiceAsync(stop)]);
        IEnumerable<(JsonElement Found, string Expected)> pairs =
            from change in UpsertsIn(await following)
            from expected in _expected
            where change.GetProperty("properties").TryGetProperty(expected.Property, out _)
            select (change, expected.Change);
        foreach ((JsonElement found, string expected) in pairs)
        {
            world.Count("http.upserts-followed");
            if (!JsonElement.DeepEquals(found, JsonElement.Parse(expected)))
            {
                world.Fail(ViolationClass.Safety, "http.change-differs", $"a stream reports an upsert as {found} instead of {expected}");
            }
        }
    }

    private static IEnumerable<JsonElement> UpsertsIn(HttpReply stream) =>
        from line in stream.Status == 200 ? stream.Lines : []
        where line.TryGetProperty("operations", out _)
        from operation in line.GetProperty("operations").EnumerateArray()
        where operation.TryGetProperty("upsert-node", out _)
        select operation.GetProperty("upsert-node");

    private async Task UpsertTwiceAsync(CancellationToken stop)
    {
        await UpsertAsync($"{key}-first", stop);
        await UpsertAsync($"{key}-second", stop);
    }

    private async Task UpsertAsync(string property, CancellationToken stop)
    {
        string set = $$""" "{{property}}":{"int64":1}""";
        string upsert = $$"""{"upsert-node":{"label":"upserted","key":"{{key}}","value":0,"properties":{ {{set}} } } }""";
        if (await ask(new("POST", "/commands?acknowledgement=quorum", $$"""{"operations":[{{upsert}}]}"""), stop) is not { } reply)
        {
            return;
        }

        // Only the creation of the node sets its key.
        JsonProperty result = reply.Json.GetProperty("results")[0].EnumerateObject().Single();
        string outcome = result.NameEquals("created")
            ? $$""" "created":true,"properties":{"{{key}}":{"int64":0},{{set}} }"""
            : $$""" "created":false,"properties":{ {{set}} }""";
        _expected.Add((property, $$"""{"node":"{{result.Value}}","labels":["upserted"],{{outcome}} }"""));
    }
}
