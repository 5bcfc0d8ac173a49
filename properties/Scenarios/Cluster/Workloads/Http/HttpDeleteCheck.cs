// A client creates a hub, which is a node with many edges, and retries deleting it until the deletion is acknowledged. In some runs the
// deletion takes the path of a node with a million edges. In between, the hub's neighbour has all of its edges or none, consistent with
// every response so far.

using System.Text.Json;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Creates and deletes hubs, and searches for their vectors. Survives reboots of its client.</summary>
internal sealed class HttpDeleteCheck(World world, string client, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    private const int UnusedProperties = 8;

    /// <summary>A round creates two vectors, and a search takes 100 candidates from its index.</summary>
    private const int ExactRoundsMax = 50;
    private readonly List<string> _formerHubs = [];
    private Hub? _hub;
    private int _rounds;

    public async Task StepAsync(Random random, CancellationToken stop)
    {
        if (_hub is null or { IsDeleted: true })
        {
            await CreateAsync(3 + random.Next(8), stop);
        }

        if (_hub is { IsDeleted: false } hub)
        {
            await CountEdgesAsync(hub, stop);
            await SearchAsync(hub, isApproximate: random.Next(4) > 0, stop);
            for (int left = random.Next(4) == 0 ? UnusedProperties : 0; left > 0; left--)
            {
                await SearchUnusedAsync(left, stop);
            }

            await DeleteAsync(hub, stop);
            await CountEdgesAsync(hub, stop);
        }
    }

    private async Task CreateAsync(int edges, CancellationToken stop)
    {
        int round = ++_rounds;
        string[] operations =
        [
            Node(0), Node(1), Edge(0, 0), .. Enumerable.Range(0, edges).Select(static i => Edge(i % 2, 1 - (i % 2))),
        ];
        var request = new HttpRequest("POST", "/commands", $$"""{"operations":[{{string.Join(',', operations)}}]}""");
        if (await AskAsync(request, [200], stop) is { IsComplete: true, Status: 200 } reply)
        {
            _formerHubs.AddRange(_hub is null ? [] : [_hub.Node]);
            JsonElement results = reply.Json.GetProperty("results");
            _hub = new Hub(results[0].GetProperty("created").GetString()!, results[1].GetProperty("created").GetString()!, round, edges);
        }

        string Node(int offset) => $$"""{"create-node":{"properties":{"{{client}}":{"vector":[{{round}},{{offset}}]} } } }""";
        static string Edge(int from, int to) => $$"""{"create-edge":{"from":"#{{from}}","to":"#{{to}}","type":"spoke"} }""";
    }

    private async Task DeleteAsync(Hub hub, CancellationToken stop)
    {
        // Set before the request, because the client may crash while it waits.
        bool wasIntact = hub.IsIntact;
        hub.IsIntact = false;
        HttpReply reply = await AskAsync(
            new HttpRequest("DELETE", $"/nodes/{hub.Node}?acknowledgement=quorum"), wasIntact ? [204] : [204, 404], stop);
        hub.IsDeleted = reply is { IsComplete: true, Status: 204 or 404 };
        hub.IsIntact = wasIntact && !hub.IsDeleted && !reply.MayBeApplied;
    }

    private async Task CountEdgesAsync(Hub hub, CancellationToken stop)
    {
        var request = new HttpRequest("GET", $"/nodes/{hub.Neighbour}/neighbours?direction=both");
        if (await AskAsync(request, [200], stop) is { IsComplete: true, Status: 200 } reply)
        {
            int edges = reply.Json.GetProperty("neighbours").GetArrayLength();
            world.Count("http.hubs");
            Require(edges == 0 || edges == hub.Edges, "http.partly-deleted", $"node {hub.Node} has {edges} of {hub.Edges} edges");
            Require(!hub.IsDeleted || edges == 0, "http.edge-of-deleted-node", $"node {hub.Node} is deleted, but still has {edges} edges");
            Require(
                !hub.IsIntact || edges == hub.Edges, "http.refused-delete-applied",
                $"every deletion of node {hub.Node} was refused, but it has {edges} of {hub.Edges} edges");
        }
    }

    /// <summary>The nodes must exist, with the right distance and order. Only among many may an approximate search miss one.</summary>
    private async Task SearchAsync(Hub hub, bool isApproximate, CancellationToken stop)
    {
        string nearest = JsonSerializer.Serialize(
            new { property = client, to = new[] { hub.Round, 0 }, distance = "euclidean", approximate = isApproximate });
        var request = new HttpRequest(
            "POST", $"/query?at-least={HttpVisitor.EntryOf(hub.Node)}",
            $$"""{"nodes":{},"nearest":{{nearest}},"limit":4}""");
        if (await AskAsync(request, [200], stop) is not { IsComplete: true, Status: 200, Lines: [.. var found, var last] }
            || !last.TryGetProperty("end", out _))
        {
            return;
        }

        world.Count(isApproximate ? "http.nearest-approximate" : "http.nearest-exact");
        double before = 0;
        foreach (JsonElement line in found)
        {
            JsonElement vector = line.GetProperty("properties").GetProperty(client).GetProperty("vector");
            double distance = line.GetProperty("distance").GetDouble();
            double expected = double.Hypot(vector[0].GetDouble() - hub.Round, vector[1].GetDouble());
            Require(Math.Abs(distance - expected) < 1e-4 && distance >= before, "http.nearest-distance", $"{nearest} finds {line}");
            Require(!_formerHubs.Contains(line.GetProperty("node").GetString()!), "http.nearest-deleted", $"{nearest} finds {line}");
            before = distance;
        }

        Require(
            (isApproximate && _rounds > ExactRoundsMax) || !hub.IsIntact
                || (found is [var first, ..] && first.GetProperty("node").ValueEquals(hub.Node)),
            "http.nearest-missed", $"{nearest} does not find node {hub.Node} first");
    }

    /// <summary>Each property needs its own vector index, so these searches evict other indexes.</summary>
    private async Task SearchUnusedAsync(int number, CancellationToken stop)
    {
        string query = $$"""{"nodes":{},"nearest":{"property":"unused-{{number}}","to":[1,0],"approximate":true},"limit":4}""";
        HttpReply reply = await AskAsync(new HttpRequest("POST", "/query", query), [200], stop);
        Require(reply is not { IsComplete: true, Status: 200, Lines.Length: > 1 }, "http.nearest-without-vector", reply.Text);
    }

    private async Task<HttpReply> AskAsync(HttpRequest request, int[] expected, CancellationToken stop)
    {
        HttpReply reply = await ask(request, stop);
        Require(
            reply.IsCausedByFault || expected.Contains(reply.Status), "http.unexpected-answer",
            $"{request.Method} {request.Target}: {reply.Status} {reply.Text}");
        return reply;
    }

    private void Require(bool condition, string violation, string detail)
    {
        if (!condition)
        {
            world.Fail(ViolationClass.Safety, violation, $"{client}: {detail}");
        }
    }

    private sealed record Hub(string Node, string Neighbour, int Round, int Edges)
    {
        /// <summary>True while no request can have changed the hub.</summary>
        public bool IsIntact { get; set; } = true;

        public bool IsDeleted { get; set; }
    }
}
