using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Properties.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// A client that works in a few short bursts while the faults last. In each it imports a file, and concurrently compares the entire graph
/// with the model. It also uses a token that the operator revokes, and sends bodies at the size limits.
/// </summary>
internal sealed class HttpInspector(
    Machine machine, ClusterRun run, CommittedGraph graph, IReadOnlyList<HttpMember> members, HttpReplica? replica)
    : IMachineProgram
{
    public const string Name = "inspector";

    /// <summary>Each round leaves an index, and a graph can have at most 64.</summary>
    private const int RoundsMax = 8;

    private const int ConcurrentReadsMax = 40;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan GuestPauseMax = TimeSpan.FromSeconds(1);

    private static readonly ImmutableArray<(string Method, string Target, string Role)> GuestRequests =
        [("GET", "/indexes", "read"), ("GET", "/changes", "read"), ("DELETE", "/edges/1", "write"), ("GET", "/status", "operate")];

    private int _rounds;
    private Random _random = null!;
    private HttpCaller _caller = null!;

    public Machine Machine => machine;

    private World World => machine.World;

    private static string Token => HttpTokens.TokenOf(Name, "operate");

    private HttpPlan Plan => run.Plan.Http!;

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _random = platform.Random.Get("workload");
        _caller = new HttpCaller(World, platform);
        await Join.AllAsync(
        [
            InspectAsync(platform, stop),
            Plan.NeedsTokens ? VisitAsGuestAsync(platform, stop) : Task.CompletedTask,
            Plan.NeedsTokens ? FollowAsGuestAsync(platform, stop) : Task.CompletedTask,
            .. members.Where(_ => Plan.FollowsMembers).Select(member => FollowMemberAsync(platform, member, stop)),
        ]);
    }

    private async Task InspectAsync(IPlatform platform, CancellationToken stop)
    {
        var reads = new HttpGraphCheck(World, graph, AskMemberAsync, AskAnyAsync);
        var imports = new HttpResumeCheck(World, platform, run.Plan, graph, AskMemberAsync);
        while (_rounds < RoundsMax && World.Now < run.FaultsEnd)
        {
            await platform.Clock.DelayAsync(run.Plan.SafetyTime / RoundsMax * (0.5 + _random.NextDouble()), stop);
            string key = $"round-{++_rounds}";
            if (Plan.LongTextLength > 0 && !graph.ReadCurrent().Nodes.Values.Any(static labels => labels.Contains("long")))
            {
                string node = $$$"""{"labels":["long"],"properties":{"text":"{{{new string('<', Plan.LongTextLength)}}}"}}""";
                await AskAsync(AnyMember().Address, new("POST", "/nodes", node), stop, expected: 201);
            }

            if (Plan.StepSize > 0 && _random.Next(3) == 0)
            {
                await imports.AbandonIndexAsync(key, stop);
            }

            Task<bool> importing = imports.ImportAsync(key, _random, stop);
            await Join.AllAsync([importing, ReadAsync(reads, importing, stop)]);
            if (Plan.FollowsUpserts && await importing)
            {
                await new HttpUpsertCheck(World, key, AskMemberAsync).RunAsync(FollowAsync(reads, stop), stop);
            }

            await reads.ExportAsync(_random, stop);
            await (_random.Next(5) switch
            {
                0 => FollowAsync(reads, stop),
                1 => ExportAuditAsync(stop),
                2 when Plan.SmallLimits => TryLimitsAsync(stop),
                3 => ResumeFromOtherClusterAsync(stop),
                _ => reads.ReadAsync(_random, stop),
            });
        }
    }

    private async Task ReadAsync(HttpGraphCheck reads, Task importing, CancellationToken stop)
    {
        for (int i = 0; i < ConcurrentReadsMax && !importing.IsCompleted; i++)
        {
            await (_random.Next(4) == 0 ? reads.ReadAsync(_random, stop) : reads.CountAsync(stop));
        }
    }

    private async Task<HttpReply> FollowAsync(HttpGraphCheck reads, CancellationToken stop)
    {
        var request = new HttpRequest("GET", "/changes") { Token = Token };
        HttpReply changes = await _caller.AskAsync(AnyAddress(), request, Patience * _random.NextDouble(), stop);
        reads.CheckChanges(changes);
        return changes;
    }

    /// <summary>The stream outlasts the faults, so that it also sees a member catch up after they have healed.</summary>
    private async Task FollowMemberAsync(IPlatform platform, HttpMember member, CancellationToken stop)
    {
        var reads = new HttpGraphCheck(World, graph, AskMemberAsync, AskAnyAsync);
        var request = new HttpRequest("GET", "/changes?stale=true") { Token = Token };
        while (World.Now < run.FaultsEnd)
        {
            reads.CheckChanges(await _caller.AskAsync(member.Address, request, run.FaultsEnd - World.Now + Patience, stop));
            await platform.Clock.DelayAsync(Plan.ThinkTimeMax, stop);
        }
    }

    /// <summary>An index from another cluster means nothing here, so a request that names that cluster must not be served.</summary>
    private async Task ResumeFromOtherClusterAsync(CancellationToken stop)
    {
        string target = _random.Next(2) == 0 ? "/changes" : "/labels?at-least=1";
        var request = new HttpRequest("GET", target) { Token = Token, Headers = "SimGraph-Cluster: 0000000000000000\n" };
        if (await _caller.AskAsync(AnyAddress(), request, Patience, stop) is { Status: not (0 or 409 or 503) } reply)
        {
            World.Fail(ViolationClass.Safety, "http.other-cluster-served", $"GET {target} for another cluster returned {reply.Status}");
        }
    }

    private Task ExportAuditAsync(CancellationToken stop)
    {
        HttpMember member = AnyMember();
        return HttpAuditExportCheck.RunAsync(member.Machine, (request, token) => AskAsync(member.Address, request, token), _random, stop);
    }

    /// <summary>A body of exactly the maximum size is accepted, and a longer one is refused.</summary>
    private async Task TryLimitsAsync(CancellationToken stop)
    {
        int excess = _random.Next(2);
        string ids = string.Concat(Enumerable.Range(0, HttpPlan.SmallImportBytes / 8).Select(static id => $"{id}\n"));
        (HttpRequest request, int status) = _random.Next(3) switch
        {
            0 => (new HttpRequest("POST", "/nodes", "{}".PadRight(HttpPlan.SmallBodyBytes + excess)), excess == 0 ? 201 : 413),
            1 => (new("POST", "/import?format=graphml", "<graphml><graph/></graphml>".PadRight(HttpPlan.SmallImportBytes + excess)),
                excess == 0 ? 200 : 413),
            _ => (new("POST", "/import?format=csv", $":ID\n{ids}"), 422),
        };
        World.Count("http.limits-tried");
        await AskAsync(AnyMember().Address, request, stop, status);
    }

    /// <summary>A request is judged by a role that the guest's token had on that member while the request ran.</summary>
    private async Task VisitAsGuestAsync(IPlatform platform, CancellationToken stop)
    {
        while (World.Now < run.FaultsEnd)
        {
            await platform.Clock.DelayAsync(GuestPauseMax * _random.NextDouble(), stop);
            HttpMember member = AnyMember();
            (string method, string target, string needed) = GuestRequests[_random.Next(GuestRequests.Length)];
            int first = member.Guest.Roles.Count - 1;
            HttpReply reply = await _caller.AskAsync(
                member.Address, new(method, target) { Token = HttpTokens.GuestToken }, Patience * _random.NextDouble(), stop);
            string[] roles = [.. member.Guest.Roles.Skip(first)];
            int refusal = reply.Status is 401 or 403 ? reply.Status : 0;
            World.Count(roles.Length > 1 ? "http.token-changed-in-request" : "http.guest-requests");
            if (reply.Code == "token-revoked")
            {
                // This status does not say whether the token or only its role is gone.
                refusal = roles.Max(role => HttpTokens.RefusalOf(role, needed)) is > 0 and int lost ? lost : refusal;
            }

            if (reply.Status is not (0 or 503) && !roles.Any(role => HttpTokens.RefusalOf(role, needed) == refusal))
            {
                World.Fail(
                    ViolationClass.Safety, "http.role-misjudged",
                    $"{member.Machine.Name}: {method} {target} needs the role '{needed}', but returned {reply.Status} for a token whose "
                        + $"role was '{string.Join("', then '", roles)}'");
            }
        }
    }

    /// <summary>A stream shows nothing that is committed after its token was revoked.</summary>
    private async Task FollowAsGuestAsync(IPlatform platform, CancellationToken stop)
    {
        var request = new HttpRequest("GET", "/changes") { Token = HttpTokens.GuestToken };
        while (World.Now < run.FaultsEnd)
        {
            await platform.Clock.DelayAsync(GuestPauseMax * _random.NextDouble(), stop);
            HttpMember member = AnyMember();
            HttpReply reply = await _caller.AskAsync(member.Address, request, Patience * (1 + (2 * _random.NextDouble())), stop);
            World.Count("http.streams-revoked", reply.Text.Contains("token-revoked", StringComparison.Ordinal) ? 1 : 0);
            if (reply.Status == 200 && member.Guest.LastVisible is { } last
                && reply.Lines.Any(line => line.TryGetProperty("index", out JsonElement index) && index.GetUInt64() > last))
            {
                World.Fail(
                    ViolationClass.Safety, "http.revoked-token-served",
                    $"{member.Machine.Name}: /changes continued after entry {last}, although its token had been revoked by then");
            }
        }
    }

    private HttpMember AnyMember()
    {
        HttpMember[] started = [.. members.Where((member, at) => at == 0 || member.Member is { Boots: > 0, IsGone: false })];
        return started[_random.Next(started.Length)];
    }

    private NetworkAddress AnyAddress() => replica is not null && _random.Next(2) == 0 ? replica.Address : AnyMember().Address;

    private Task<HttpReply?> AskMemberAsync(HttpRequest request, CancellationToken stop) => AskAsync(AnyMember().Address, request, stop);

    private Task<HttpReply?> AskAnyAsync(HttpRequest request, CancellationToken stop) => AskAsync(AnyAddress(), request, stop);

    /// <summary>Returns the response, or null if a fault prevented it.</summary>
    private async Task<HttpReply?> AskAsync(NetworkAddress address, HttpRequest request, CancellationToken stop, int expected = 200)
    {
        HttpReply reply = await _caller.AskAsync(address, request with { Token = Token }, Patience, stop);
        if (reply.IsCausedByFault)
        {
            return null;
        }

        if (reply.Status != expected)
        {
            World.Fail(
                ViolationClass.Safety, "http.unexpected-answer",
                $"{Name}: {request.Method} {request.Target} returned {reply.Status} instead of {expected}: {reply.Text}");
            return null;
        }

        return reply;
    }
}
