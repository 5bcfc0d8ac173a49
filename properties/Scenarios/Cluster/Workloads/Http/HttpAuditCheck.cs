using System.Text.Json;
using SimGraph.Properties.Cluster;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Http;

/// <summary>Checks that every increment acknowledged to a client is in a member's audit log.</summary>
internal sealed class HttpAuditCheck(World world, AuditOptions options, bool needsTokens)
{
    private readonly HashSet<(string Actor, string Node, long Request)> _written = [];
    private readonly HashSet<(string Node, long Request)> _attempted = [];
    private readonly Dictionary<HttpCounter, long> _lastBeforeLoss = [];

    /// <summary>Called when a member's disk is destroyed.</summary>
    public void ForgetEarlierRequests(HttpCounter counter) => _lastBeforeLoss[counter] = counter.Asked;

    /// <summary>Reads a member's audit log after its program has ended, as an auditor would.</summary>
    public async Task ReadAsync(Machine machine) => await machine.Boot(ReadAsync).Exited;

    private async Task ReadAsync(IPlatform platform, CancellationToken stop)
    {
        AuditLog log = await AuditLog.OpenAsync(platform, new TaskScope(platform.Tasks, "auditor"), options, stop);
        await log.ReadAsync(
            AuditFilter.All,
            record =>
            {
                if (RequestOf(record) is { } request)
                {
                    _attempted.Add(request);
                    _written.UnionWith(record.Outcome == AuditOutcome.Success ? [(record.Actor, request.Node, request.Request)] : []);
                }

                return ValueTask.FromResult(true);
            },
            stop);
        await log.StopAsync();
    }

    /// <summary>Checks a counter, after all logs have been read.</summary>
    public void Check(HttpCounter counter)
    {
        if (counter.Node is not { } node)
        {
            return;
        }

        world.Count("http.changes-audited", counter.Acknowledged);
        string actor = needsTokens ? HttpTokens.OwnerOf(counter.Name, HttpTokens.Ordinary) : counter.Name;
        long[] missing =
        [
            .. counter.AcknowledgedRequests.Where(request => !_written.Contains((actor, node, request))
                && !Exemptions.AuditLogLost.AppliesIf(request <= _lastBeforeLoss.GetValueOrDefault(counter), world)),
        ];
        if (missing.Length > 0)
        {
            world.Fail(
                ViolationClass.Safety, "http.change-unaudited",
                $"increments {string.Join(", ", missing)} of node {node} by {actor} were acknowledged, but are in no audit log");
        }
    }

    /// <summary>If no member has crashed or failed, every applied increment has a line, even if its client did not wait.</summary>
    public void CheckUnanswered(HttpCounter counter)
    {
        int lines = _attempted.Count(attempt => attempt.Node == counter.Node);
        if (lines < counter.Highest && !Exemptions.AuditLogLost.AppliesIf(_lastBeforeLoss.ContainsKey(counter), world))
        {
            world.Fail(
                ViolationClass.Safety, "http.change-unaudited",
                $"{counter.Highest} increments of node {counter.Node} were applied, but the audit logs have {lines}");
        }
    }

    private static (string Node, long Request)? RequestOf(AuditRecord record)
    {
        string? body = record.Details.FirstOrDefault(static detail => detail.Key == "request").Value;
        if (body is null || record.Resource != "/commands" || record.Details.Any(static detail => detail.Key == "request-bytes"))
        {
            return null;
        }

        JsonElement last = JsonDocument.Parse(body).RootElement.GetProperty("operations").EnumerateArray().Last();
        return last.TryGetProperty("set-node-property", out JsonElement mark)
            ? (mark.GetProperty("node").GetString()!, mark.GetProperty("value").GetInt64()) : null;
    }
}
