using System.Text.Json;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// Disconnects in the middle of changes that take several commands, and then imports a file that needs their results. Once the import is
/// acknowledged, its index is finished and finds each of its nodes once.
/// </summary>
internal sealed class HttpResumeCheck(
    World world, IPlatform platform, ClusterPlan plan, CommittedGraph graph, Func<HttpRequest, CancellationToken, Task<HttpReply?>> ask)
{
    private const int AttemptsMax = 4;

    /// <summary>With this many nodes, an index build continues long enough for the member to notice a disconnection.</summary>
    private const int NodesMin = 40;

    /// <summary>Begins to build an index in steps, and disconnects after the first.</summary>
    public async Task AbandonIndexAsync(string key, CancellationToken stop)
    {
        if (NodesMin - graph.ReadCurrent().Nodes.Count is > 0 and int missing)
        {
            string operations = string.Join(',', Enumerable.Repeat("""{"create-node":{}}""", missing));
            await ask(new("POST", "/commands", $$"""{"operations":[{{operations}}]}"""), stop);
        }

        string command = $$$"""{"operations":[{"define-index":{"of":"nodes","key":"{{{key}}}"}}]}""";
        await InterruptAsync(new("POST", "/commands?acknowledgement=quorum", command), () => graph.ReadIndexesBegun().Contains(key), stop);
    }

    /// <summary>Imports a few nodes with an index on their key, and sometimes disconnects after some commands.</summary>
    /// <returns>Whether the import was acknowledged.</returns>
    public async Task<bool> ImportAsync(string key, Random random, CancellationToken stop)
    {
        int nodes = random.Next(5);
        string[] lines =
        [
            $$"""{"format":"simgraph-graph","version":1,"nodes":{{nodes}},"edges":0,"indexes":1}""",
            $$"""{"index":"node","key":"{{key}}"}""",
            .. Enumerable.Range(1, nodes).Select(i => $$$"""{"node":"{{{i}}}","labels":["{{{key}}}"],"properties":{"{{{key}}}":1}}"""),
        ];
        var request = new HttpRequest("POST", $"/import?name={key}", $"{string.Join('\n', lines)}\n");
        if (random.Next(3) == 0)
        {
            int commands = graph.ReadCommands().Count + 1 + random.Next(3 + nodes);
            await InterruptAsync(request, () => graph.ReadCommands().Count >= commands, stop);
        }

        for (int attempt = 0; attempt < AttemptsMax; attempt++)
        {
            if (await ask(request, stop) is { } reply)
            {
                await CheckAsync(key, nodes, reply.Json.GetProperty("index").GetUInt64(), stop);
                return true;
            }
        }

        return false;
    }

    private async Task CheckAsync(string key, int nodes, ulong importedAt, CancellationToken stop)
    {
        if (await ask(new("GET", $"/indexes?at-least={importedAt}"), stop) is not { } reply)
        {
            return;
        }

        world.Count("http.imported-indexes");
        JsonElement[] found =
            [.. reply.Json.GetProperty("indexes").EnumerateArray().Where(one => one.GetProperty("key").ValueEquals(key))];
        if (found is not [var index] || !index.GetProperty("finished").GetBoolean() || index.GetProperty("entries").GetInt32() != nodes)
        {
            world.Fail(
                ViolationClass.Safety, "http.index-differs",
                $"an import of {nodes} nodes with an index on '{key}' is complete, but the index is '{string.Join(", ", found)}'");
        }
    }

    private async Task InterruptAsync(HttpRequest request, Func<bool> isDue, CancellationToken stop)
    {
        using var disconnect = new CancellationTokenSource();
        using var either = new LinkedCancellation(stop, disconnect.Token);
        Task asking = ask(request, either.Token);

        // A command takes at least a flush. The pauses grow, because the cluster may be unavailable for a long time.
        for (TimeSpan pause = plan.Disk.Flush.Mean; !asking.IsCompleted && !isDue(); pause *= 1.125)
        {
            await platform.Clock.DelayAsync(pause, Uninterrupted.Token);
        }

        disconnect.Cancel();
        try
        {
            await asking;
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            platform.Probes.Reachable("http.change-abandoned");
        }
    }
}
