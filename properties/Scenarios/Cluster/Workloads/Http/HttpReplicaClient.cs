// Each write increments the client's counter and creates a node whose id reveals the write's log index. The read replica's responses
// include the index of its state, so the model knows which acknowledged writes they must and must not show.

using System.Text.Json;
using SimGraph.Properties.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>A client that writes to the members and checks how a read replica shows its writes.</summary>
internal sealed class HttpReplicaClient(Machine machine, ClusterRun run, Func<Random, NetworkAddress> chooseMember, HttpReplica replica)
    : IMachineProgram
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan FollowPause = TimeSpan.FromMilliseconds(200);
    private readonly HttpCounter _counter = new(machine.World, machine.Name);
    private readonly List<(ulong Index, long Value)> _writes = [];
    private long _highest;

    public Machine Machine => machine;

    /// <summary>How often the read replica has shown a higher value than before.</summary>
    public long WritesSeen { get; private set; }

    private HttpPlan Plan => run.Plan.Http!;

    private string ReadToken => HttpTokens.TokenOf(machine.Name, "read");

    private string WriteToken => HttpTokens.TokenOf(machine.Name, "write");

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("workload");
        var caller = new HttpCaller(machine.World, platform, () => run.IsSpent ? TimeSpan.Zero : Plan.ReadTimeMax);
        await using var following = new TaskScope(platform.Tasks, "following");
        following.Run("changes", token => FollowAsync(platform, caller, token));
        while (true)
        {
            await platform.Clock.DelayAsync((Plan.ThinkTimeMax * (1 + random.NextDouble())) + run.ExtraPause, stop);
            await WriteAsync(caller, chooseMember(random), stop);
            if (_writes.Count > 0)
            {
                await QueryAsync(caller, random.Next(2) == 0 ? _writes[^1].Index : 0, stop);
            }

            if (random.Next(8) == 0)
            {
                await (random.Next(2) == 0 ? CheckHealthAsync(caller, stop) : ExpectRefusalAsync(caller, random, stop));
            }
        }
    }

    /// <summary>
    /// Checks that every acknowledged write is streamed or reported as missed, even while the read replica installs a snapshot.
    /// </summary>
    private async Task FollowAsync(IPlatform platform, HttpCaller caller, CancellationToken stop)
    {
        while (true)
        {
            await platform.Clock.DelayAsync(FollowPause, stop);
            var request = new HttpRequest("GET", "/changes") { Token = ReadToken };
            HttpReply reply = await caller.AskAsync(replica.Address, request, Patience, stop);
            JsonElement[] lines = reply.Status == 200 ? reply.Lines : [];
            ulong? last = null;
            foreach (JsonElement line in lines.TakeWhile(static line => !line.TryGetProperty("error", out _)))
            {
                ulong index = line.GetProperty("index").GetUInt64();
                ulong first = line.TryGetProperty("missed-from", out JsonElement missed) ? missed.GetUInt64() : index;
                if (_writes.Exists(write => write.Index > last && write.Index < first))
                {
                    Fail("http.change-untold", $"after entry {last} the stream has {line}; acknowledged: {string.Join(' ', _writes)}");
                }

                last = index;
            }
        }
    }

    private async Task WriteAsync(HttpCaller caller, NetworkAddress member, CancellationToken stop)
    {
        string? node = _counter.Node;
        long request = node is null ? 0 : _counter.Sent();
        string operations = node is null
            ? $$$$"""{"create-node":{"labels":["{{{{machine.Name}}}}"],"properties":{"count":0}}}"""
            : $$$"""{"create-node":{}},{"increment-node-property":{"node":"{{{node}}}","key":"count","by":1}}""";
        var write = new HttpRequest("POST", "/commands", $$"""{"operations":[{{operations}}]}""") { Token = WriteToken };
        HttpReply reply = await caller.AskAsync(member, write, Patience, stop);
        if (reply is { IsComplete: true, Status: 200 })
        {
            JsonElement results = reply.Json.GetProperty("results");
            string created = results[0].GetProperty("created").GetString()!;
            long value = node is null ? 0 : results[1].GetProperty("value").GetInt64();
            _writes.Add((HttpVisitor.EntryOf(created), value));
            _counter.Node ??= created;
            if (node is not null)
            {
                _counter.Incremented(request, value);
            }
        }
        else if (node is not null && !reply.MayBeApplied)
        {
            _counter.NotApplied(request);
        }
    }

    private async Task QueryAsync(HttpCaller caller, ulong atLeast, CancellationToken stop)
    {
        Incarnation? process = replica.Machine.Process;
        var query = new HttpRequest("POST", $"/query?at-least={atLeast}", $$$"""{"nodes":{"label":"{{{machine.Name}}}"}}""");
        if (await AskAsync(caller, query with { Token = ReadToken }, [200], stop) is not { } reply)
        {
            return;
        }

        JsonElement[] lines = reply.Lines;
        if (lines.Length == 0 || !lines[^1].TryGetProperty("end", out JsonElement end))
        {
            return;
        }

        ulong index = end.GetProperty("index").GetUInt64();
        long value = lines[..^1].Where(line => line.GetProperty("node").GetString() == _counter.Node).Select(CountOf).SingleOrDefault(-1);
        _counter.Saw("a query of the read replica", -1, value);
        if (index < atLeast || _writes.Exists(write => (write.Index <= index) != (write.Value <= value)))
        {
            Fail("http.replica-wrong-state", $"{query.Target} shows {value} at entry {index}; acknowledged: {string.Join(' ', _writes)}");
        }

        machine.World.Count("http.replica-queries");
        WritesSeen += value > _highest ? 1 : 0;
        _highest = Math.Max(_highest, value);
        await ReadAsync(caller, process, value, stop);
    }

    /// <summary>Only a restart takes a read replica back to an older state.</summary>
    private async Task ReadAsync(HttpCaller caller, Incarnation? process, long before, CancellationToken stop)
    {
        if (await AskAsync(caller, new HttpRequest("GET", $"/nodes/{_counter.Node}") { Token = ReadToken }, [200, 404], stop) is { } reply)
        {
            long value = reply.Status == 200 ? CountOf(reply.Json) : -1;
            _counter.Saw("a read of the read replica", -1, value);
            if (value < before && process is { IsAlive: true })
            {
                Fail("http.replica-went-back", $"a read shows {value} after a query showed {before}");
            }
        }
    }

    /// <summary>Checks that a read replica that reports ready has a state.</summary>
    private async Task CheckHealthAsync(HttpCaller caller, CancellationToken stop)
    {
        Incarnation? process = replica.Machine.Process;
        var status = new HttpRequest("GET", "/status") { Token = HttpTokens.TokenOf(machine.Name, "operate") };
        await AskAsync(caller, new HttpRequest("GET", "/health/live"), [200], stop);
        if (await AskAsync(caller, new HttpRequest("GET", "/health/ready"), [200], stop) is not null
            && await AskAsync(caller, status, [200], stop) is { } reply
            && process is { IsAlive: true } && reply.Json.GetProperty("applied").GetUInt64() == 0)
        {
            Fail("http.replica-ready-without-state", $"the read replica was ready, but its status is {reply.Text}");
        }
    }

    private Task<HttpReply?> ExpectRefusalAsync(HttpCaller caller, Random random, CancellationToken stop) => random.Next(3) switch
    {
        0 => AskAsync(caller, new HttpRequest("POST", "/query", """{"nodes":{}}"""), [401], stop),
        1 => AskAsync(caller, new HttpRequest("GET", "/status") { Token = ReadToken }, [403], stop),
        _ => AskAsync(caller, new HttpRequest("POST", "/nodes", "{}") { Token = WriteToken }, [421], stop),
    };

    /// <summary>Returns the response, or null if a fault prevented it.</summary>
    private async Task<HttpReply?> AskAsync(HttpCaller caller, HttpRequest request, int[] expected, CancellationToken stop)
    {
        HttpReply reply = await caller.AskAsync(replica.Address, request, Patience, stop);
        if (reply is { IsComplete: false } or { Status: 408 or 503 or 504 })
        {
            return null;
        }

        if (expected.Contains(reply.Status))
        {
            return reply;
        }

        Fail("http.unexpected-answer", $"the read replica answered {request.Method} {request.Target} with {reply.Status}: {reply.Text}");
        return null;
    }

    private static long CountOf(JsonElement node) => node.GetProperty("properties").GetProperty("count").GetProperty("int64").GetInt64();

    private void Fail(string check, string message) => machine.World.Fail(ViolationClass.Safety, check, $"{machine.Name}: {message}");
}
