using System.Text.Json;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Checks that every applied increment is in a member's audit log, whatever has failed, answered or not.</summary>
internal sealed class HttpAuditCheck(World world, AuditOptions options, bool needsTokens)
{
    private readonly HashSet<(string Actor, string Node, long Request, AuditOutcome Outcome)> _lines = [];
    private readonly List<(string Actor, string Request)> _ofNodePort = [];
    private readonly Dictionary<HttpCounter, long> _lastBeforeLoss = [];

    /// <summary>Called when a member's disk is destroyed.</summary>
    public void ForgetEarlierRequests(HttpCounter counter) => _lastBeforeLoss[counter] = counter.Asked;

    /// <summary>Reads a member's audit log after its program has ended, as an auditor would.</summary>
    public async Task ReadAsync(Machine machine) => await machine.Boot(ReadAsync).Exited;

    private async Task ReadAsync(IPlatform platform, CancellationToken stop)
    {
        await using var scope = new TaskScope(platform.Tasks, "auditor");
        AuditLog log = await AuditLog.OpenAsync(platform, scope, options, stop);
        await log.ReadAsync(
            AuditFilter.All,
            record =>
            {
                if (RequestOf(record) is { } request)
                {
                    _lines.Add((record.Actor, request.Node, request.Request, record.Outcome));
                }
                else if (record is { Action: "node.command", Outcome: AuditOutcome.Begun } && BodyOf(record) is { } body)
                {
                    _ofNodePort.Add((record.Actor, body));
                }

                return ValueTask.FromResult(true);
            },
            stop);
        await log.StopAsync();
    }

    /// <summary>Checks a counter, after all logs have been read.</summary>
    public void CheckApplied(HttpCounter counter)
    {
        world.Count("http.changes-audited", counter.AppliedRequests.Count);
        Require(counter, counter.AppliedRequests, "were applied, but are in no audit log", AuditOutcome.Begun);
    }

    /// <summary>If no member has crashed or failed, every increment also has its outcome, even if its client did not wait.</summary>
    public void CheckOutcomes(HttpCounter counter)
    {
        Require(counter, counter.AcknowledgedRequests, "were acknowledged, but no audit log says so", AuditOutcome.Success);
        Require(counter, counter.AppliedRequests, "have ended, but no audit log says so", AuditOutcome.Success, AuditOutcome.Failure);
    }

    /// <summary>Whether a command that names this label has been recorded at the port of a node.</summary>
    public bool HasCommand(string? actor, string label) => _ofNodePort.Exists(
        line => (actor is null || line.Actor == actor) && line.Request.Contains($"\"{label}\"", StringComparison.Ordinal));

    private static string? BodyOf(AuditRecord record) => record.Details.FirstOrDefault(static detail => detail.Key == "request").Value;

    private void Require(HttpCounter counter, IEnumerable<long> requests, string complaint, params AuditOutcome[] outcomes)
    {
        string actor = needsTokens ? HttpTokens.OwnerOf(counter.Name, HttpTokens.Ordinary) : counter.Name;
        long[] missing =
        [
            .. requests.Where(request => !outcomes.Any(outcome => _lines.Contains((actor, counter.Node!, request, outcome)))
                && !Exemptions.AuditLogLost.AppliesIf(request <= _lastBeforeLoss.GetValueOrDefault(counter), world)),
        ];
        if (missing.Length > 0)
        {
            world.Fail(
                ViolationClass.Safety, "http.change-unaudited",
                $"increments {string.Join(", ", missing)} of node {counter.Node} by {actor} {complaint}");
        }
    }

    private static (string Node, long Request)? RequestOf(AuditRecord record)
    {
        string? body = BodyOf(record);
        if (body is null || record.Resource != "/commands" || record.Details.Any(static detail => detail.Key == "request-bytes"))
        {
            return null;
        }

        JsonElement last = JsonElement.Parse(body).GetProperty("operations").EnumerateArray().Last();
        return last.TryGetProperty("set-node-property", out JsonElement mark)
            ? (mark.GetProperty("node").GetString()!, mark.GetProperty("value").GetInt64()) : null;
    }
}
