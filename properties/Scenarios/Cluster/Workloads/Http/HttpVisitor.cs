// A client that trusts the responses: an increment was applied if the response is 200, may have been applied if the response is
// `outcome-unknown` or incomplete, and was not applied otherwise. Its counter shows whether that was true.

using System.Text.Json;
using SimGraph.Properties.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>The program of a client's machine.</summary>
internal sealed class HttpVisitor(
    World world, Machine machine, ClusterRun run, Func<Random, NetworkAddress> chooseMember, HttpCounter counter,
    IReadOnlyList<HttpCounter> all, CommittedGraph committed)
    : IMachineProgram
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan FollowTimeMax = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan MixedWorkloadTimeMax = TimeSpan.FromMinutes(1);
    private Random? _random;
    private HttpCaller? _caller;
    private HttpMisuse? _misuse;
    private HttpRoleCheck? _roles;
    private HttpValueCheck? _values;
    private HttpImportCheck? _imports;
    private HttpFileCheck? _files;
    private HttpDeleteCheck? _deletes;
    private HttpRouteCheck? _routes;

    public Machine Machine => machine;

    private HttpPlan Plan => run.Plan.Http!;

    /// <summary>
    /// Progress is measured in increments. A slow reader may rarely get to send one, because a server cuts a long response at its time
    /// limit, and a busy service does not refuse requests fairly.
    /// </summary>
    private bool IsAwaited => Restrictions.MeasurableProgress.AppliesIf(
        world.Now > run.FaultsEnd + MixedWorkloadTimeMax || world.Hold.IsActive || run.IsSpent, world);

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _random = platform.Random.Get("workload");
        _caller = new HttpCaller(world, platform, () => IsAwaited ? TimeSpan.Zero : Plan.ReadTimeMax);
        _misuse = new HttpMisuse(world, machine.Name, SendAsync);
        _roles = new HttpRoleCheck(world, machine.Name, SendAsync);
        _values = new HttpValueCheck(world, SendAsync);
        _imports ??= Plan.Imports
            ? new HttpImportCheck(world, Plan, new ImportedGraph(machine.Name, _random), committed, SendAsync) : null;
        _files ??= Plan.Files ? new HttpFileCheck(world, machine.Name, Plan.LargeElements && counter == all[0], _random, SendAsync) : null;
        _deletes ??= Plan.Deletes ? new HttpDeleteCheck(world, machine.Name, SendAsync) : null;
        _routes ??= Plan.AllRoutes ? new HttpRouteCheck(world, machine.Name, SendAsync) : null;
        while (true)
        {
            await platform.Clock.DelayAsync((Plan.ThinkTimeMax * _random.NextDouble()) + run.ExtraPause, stop);
            await StepAsync(stop);
        }
    }

    private Task StepAsync(CancellationToken stop)
    {
        if (counter.Node is not { } node)
        {
            return CreateAsync(stop);
        }

        if (IsAwaited)
        {
            return IncrementAsync(node, stop);
        }

        return _random!.Next(11) switch
        {
            < 2 when _imports is not null => _imports.StepAsync(_random, stop),
            2 when _deletes is not null => _deletes.StepAsync(_random, stop),
            3 or 4 or 7 or 8 when _routes is not null => _routes.StepAsync(_random, stop),

            // A long text replaces some increments, which are too small to need the shared memory of a node's port.
            5 when Plan.ScarceMemory && _random.Next(2) == 0 => _values!.TryLongTextAsync(_random, stop),
            6 or 10 when _files is not null => _files.StepAsync(_random, stop),
            < 6 => IncrementAsync(node, stop),
            < 8 => ReadAsync(node, stop),
            8 => FollowAsync(stop),
            9 when Plan.NeedsTokens && _random.Next(2) == 0 => _roles!.TryAsync(_random, node, stop),
            9 => _misuse!.TryAsync(_random, node, stop),
            _ => ScanAsync(node, stop),
        };
    }

    private async Task CreateAsync(CancellationToken stop)
    {
        string create = $$$$"""{"create-node":{"labels":["counter"],"properties":{"{{{{HttpCounter.Key}}}}":0}}}""";
        HttpReply reply = await AskAsync(
            "POST", "/commands", $$"""{"operations":[{{string.Join(',', Enumerable.Repeat(create, 1 + Plan.Companions))}}]}""", stop);
        if (reply is { IsComplete: true, Status: 200 })
        {
            string[] created = [
                .. reply.Json.GetProperty("results").EnumerateArray().Select(static result => result.GetProperty("created").GetString()!)];
            counter.Companions = created[1..];
            counter.Node = created[0];
        }
    }

    private async Task IncrementAsync(string node, CancellationToken stop)
    {
        long request = counter.Sent();
        string increment = $$$$"""{"increment-node-property":{"node":"{{{{node}}}}","key":"{{{{HttpCounter.Key}}}}","by":1}}""";
        string mark =
            $$$$"""{"set-node-property":{"node":"{{{{node}}}}","key":"{{{{HttpCounter.RequestKey}}}}","value":{{{{request}}}}}}""";
        HttpReply reply = await AskAsync("POST", "/commands", $$"""{"operations":[{{increment}},{{mark}}]}""", stop);
        if (reply is { IsComplete: true, Status: 200 })
        {
            counter.Incremented(request, reply.Json.GetProperty("results")[0].GetProperty("value").GetInt64());
        }
        else if (!reply.MayBeApplied)
        {
            counter.NotApplied(request);
        }
    }

    private async Task ReadAsync(string node, CancellationToken stop)
    {
        long least = counter.Acknowledged;
        HttpReply reply = await AskAsync("GET", $"/nodes/{node}", string.Empty, stop);
        if (reply is { IsComplete: true, Status: 200 })
        {
            counter.Saw("a read", least, CountOf(reply.Json));
        }
    }

    /// <summary>
    /// A scan, or a query for the same nodes, reads a single state, which has every increment that any client has seen
    /// acknowledged. A scan that claims to be complete must contain every counter that existed in that state.
    /// </summary>
    private async Task ScanAsync(string node, CancellationToken stop)
    {
        Dictionary<HttpCounter, long> least = all.ToDictionary(static one => one, static one => one.Acknowledged);
        HttpReply reply = _random!.Next(2) == 0
            ? await AskAsync("GET", "/scan?label=counter", string.Empty, stop)
            : await AskAsync("POST", "/query", """{"nodes":{"label":"counter"}}""", stop);
        if (reply.Status != 200)
        {
            return;
        }

        string[] lines = reply.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var seen = new HashSet<string>();
        foreach (JsonElement found in lines.Where(static line => line.StartsWith("{\"node\"", StringComparison.Ordinal)).Select(Parse))
        {
            string id = found.GetProperty("node").GetString()!;
            seen.Add(id);
            HttpCounter? owner = all.FirstOrDefault(one => one.Node == id);
            owner?.Saw("a scan", least[owner], CountOf(found));
        }

        if (lines.Length == 0 || !Parse(lines[^1]).TryGetProperty("end", out JsonElement end))
        {
            world.Count("http.scans-cut");
            return;
        }

        world.Count("http.scans");
        ulong index = end.GetProperty("index").GetUInt64();
        string[] missing = [.. all.SelectMany(static one => one.Known).Where(id => EntryOf(id) <= index && !seen.Contains(id))];
        if (missing.Length > 0 || index < EntryOf(node) || end.GetProperty("results").GetInt32() != seen.Count)
        {
            world.Fail(
                ViolationClass.Safety, "http.part-for-the-whole",
                $"{machine.Name}: a scan with {seen.Count} nodes claims to be complete, but lacks '{string.Join(", ", missing)}': "
                    + $"{lines[^1]}");
        }
    }

    /// <summary>
    /// A client that follows the changes receives each one once and in order, or a notice that it missed some. So the increments that it
    /// sees have no unreported gap.
    /// </summary>
    private async Task FollowAsync(CancellationToken stop)
    {
        ulong newest = committed.ReadCommands()[^1];
        HttpReply answer = await SendAsync(new HttpRequest("GET", "/changes"), FollowTimeMax * _random!.NextDouble(), stop);
        HttpReply reply = Judge("GET", "/changes", answer);
        var values = new Dictionary<string, long>();
        ulong last = 0;
        foreach (JsonElement line in reply.Status == 200 ? reply.Lines : [])
        {
            if (line.TryGetProperty("error", out _))
            {
                return;
            }

            ulong index = line.GetProperty("index").GetUInt64();
            bool isChange = line.TryGetProperty("operations", out JsonElement operations);
            if (index < last || (isChange && index == last))
            {
                world.Fail(
                    ViolationClass.Safety, "http.changes-out-of-order", $"{machine.Name}: received entry {index} after entry {last}");
            }

            if (index < newest)
            {
                world.Fail(ViolationClass.Safety, "http.stale-stream", $"{machine.Name}: a stream opened after {newest} begins at {index}");
            }

            last = index;
            if (isChange)
            {
                world.Count("http.changes");
                CheckIncrements(operations, values);
            }
            else if (line.TryGetProperty("missed-from", out _))
            {
                world.Count("http.changes-missed");
                values.Clear();
            }
        }
    }

    private void CheckIncrements(JsonElement operations, Dictionary<string, long> values)
    {
        foreach (JsonElement operation in operations.EnumerateArray())
        {
            if (!operation.TryGetProperty("increment-node-property", out JsonElement increment))
            {
                continue;
            }

            // Other workloads increment by other amounts.
            string node = increment.GetProperty("node").GetString()!;
            if (all.FirstOrDefault(one => one.Node == node) is not { } owner)
            {
                continue;
            }

            long value = increment.GetProperty("value").GetProperty("int64").GetInt64();
            owner.Saw("a change", 0, value);
            if (values.TryGetValue(node, out long before) && value != before + 1)
            {
                world.Fail(
                    ViolationClass.Safety, "http.change-untold",
                    $"{machine.Name}: node {node} went from {before} to {value} without a reported gap");
            }

            values[node] = value;
        }
    }

    private static JsonElement Parse(string line) => JsonElement.Parse(line);

    /// <summary>The log entry that created a node.</summary>
    public static ulong EntryOf(string node) => ulong.Parse(node, System.Globalization.CultureInfo.InvariantCulture) / 4096;

    private static long CountOf(JsonElement node) =>
        node.GetProperty("properties").GetProperty(HttpCounter.Key).GetProperty("int64").GetInt64();

    private Task<HttpReply> SendAsync(HttpRequest request, CancellationToken stop)
    {
        bool isImpatient = _random!.Next(100) < Plan.ImpatiencePercent;
        return SendAsync(request, isImpatient ? TimeSpan.FromMilliseconds(1 + _random.Next(500)) : request.Patience ?? Patience, stop);
    }

    private async Task<HttpReply> SendAsync(HttpRequest request, TimeSpan patience, CancellationToken stop)
    {
        if (Plan.NeedsTokens && request.Token is null)
        {
            request = request with { Token = HttpTokens.TokenOf(machine.Name, HttpTokens.Ordinary) };
        }

        HttpReply reply = await _caller!.AskAsync(chooseMember(_random!), request, patience, stop);
        world.Count(reply.Status == 0 ? "http.unanswered" : $"http.answered-{reply.Status}");
        return reply;
    }

    private async Task<HttpReply> AskAsync(string method, string target, string body, CancellationToken stop) =>
        Judge(method, target, await SendAsync(new HttpRequest(method, target, body), stop));

    private HttpReply Judge(string method, string target, HttpReply reply)
    {
        // 408 means that a cut or slow link delayed the body.
        if (reply is { IsComplete: true, Status: >= 400 and not (408 or 503 or 504) })
        {
            world.Fail(
                ViolationClass.Safety, "http.unexpected-answer",
                $"{machine.Name}: {method} {target} returned {reply.Status}: {reply.Text}");
        }

        return reply;
    }
}
