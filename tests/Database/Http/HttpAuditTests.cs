using SimGraph.Simulation.Disk;
using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>What the HTTP service writes to the audit log, and how it responds when that log fails.</summary>
public sealed class HttpAuditTests
{
    [Fact]
    public void The_audit_log_records_the_actor_action_and_outcome_of_each_change() => HttpLab.Run(1, async lab =>
    {
        string node = (await lab.CreateAsync(1, 1, "a"))[0];
        await lab.AskAsync(1, "DELETE", "/edges/7");
        var page = new MemoryExchange("POST", "/nodes", "{}") { Headers = { ["Sec-Fetch-Site"] = "cross-site" } };
        await lab.Services[0].ServeAsync(page);
        await lab.AskAsync(1, "GET", $"/nodes/{node}");
        var gone = new MemoryExchange("PUT", $"/nodes/{node}/labels/b", new string('x', 5000));
        gone.HangUp();
        await lab.Services[0].ServeAsync(gone);

        string[] all = (await lab.AskAsync(1, "GET", "/audit")).Lines;
        Assert.Contains("\"/commands\",\"outcome\":\"begun\",\"details\":{\"request\":", all[0], StringComparison.Ordinal);
        string[] lines = [.. all.Where(static line => !line.Contains("\"outcome\":\"begun\"", StringComparison.Ordinal))];
        Assert.Equal(4, lines.Length);
        Assert.Contains(
            "\"actor\":\"tester\",\"action\":\"http.post\",\"resource\":\"/commands\",\"outcome\":\"success\"", lines[0],
            StringComparison.Ordinal);
        Assert.Contains("create-node", lines[0], StringComparison.Ordinal);
        Assert.Contains(
            "/7\",\"outcome\":\"failure\",\"details\":{\"begun\":\"3\",\"status\":\"404\"}", lines[1], StringComparison.Ordinal);
        Assert.Contains("\"outcome\":\"denied\"", lines[2], StringComparison.Ordinal);
        Assert.Contains("\"outcome\":\"failure\",\"details\":{\"begun\":\"6\"}", lines[3], StringComparison.Ordinal);

        MemoryExchange table = await lab.AskAsync(1, "GET", "/audit?format=csv&action=http.delete");
        Assert.Equal((3, "text/csv; charset=utf-8"), (table.Lines.Length, table.Head!.ContentType));
        Assert.Equal(string.Empty, (await lab.AskAsync(1, "GET", "/audit?from=2100-01-01")).Text);
        Assert.Contains(
            "{\"sound\":true,\"first\":1,\"last\":7,", (await lab.AskAsync(1, "GET", "/audit/verification")).Text,
            StringComparison.Ordinal);
        Assert.Equal(400, (await lab.AskAsync(1, "GET", "/audit?from=yesterday")).Status);
    });

    [Fact]
    public void The_longest_request_fits_into_a_line_of_the_audit_log() => HttpLab.Run(1, async lab =>
    {
        // Quotes expand most when escaped as JSON, and the target is as long as Kestrel allows.
        string target = $"/nodes/1/properties/{new string('"', 16 * 1024)}";
        Assert.Equal(400, (await lab.AskAsync(1, "PUT", target, new string('\u0001', 100_000))).Status);
        Assert.Contains(
            "\"request-bytes\":\"100000\"", Assert.Single((await lab.AskAsync(1, "GET", "/audit")).Lines), StringComparison.Ordinal);
    });

    [Fact]
    public void A_node_refuses_changes_after_its_audit_log_fails() => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 1, "first");
        await lab.DelayAsync(TimeSpan.FromSeconds(1));
        lab.Machines[0].Disk.FailNext(DiskFaultKind.FailedFlush);
        MemoryExchange faulted = await lab.AskAsync(1, "POST", "/nodes", "{}");
        Assert.Equal((503, "audit-failed"), (faulted.Status, faulted.Code));

        // The body of a further request is not even parsed.
        MemoryExchange next = await lab.AskAsync(1, "POST", "/nodes", "[]");
        Assert.Equal((503, "audit-failed"), (next.Status, next.Code));
        Assert.Equal("{\"nodes\":1}\n", (await lab.AskAsync(1, "GET", "/count")).Text);
        Assert.Contains("audit", (await lab.AskAsync(1, "GET", "/health/ready")).Text, StringComparison.Ordinal);
    });

    [Fact]
    public void An_idle_audit_log_writes_the_last_outcome_by_itself() => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 1, "first");
        await lab.DelayAsync(TimeSpan.FromSeconds(1));
        lab.Machines[0].PowerLoss();
        await lab.RestartAsync(1);
        Assert.Contains("\"outcome\":\"success\"", (await lab.AskAsync(1, "GET", "/audit")).Lines[^1], StringComparison.Ordinal);
    });

    [Fact]
    public void A_refusal_is_returned_even_if_the_audit_log_cannot_record_it() => HttpLab.Run(1, async lab =>
    {
        lab.Machines[0].Disk.FailNext(DiskFaultKind.FailedFlush);
        Assert.Equal(400, (await lab.AskAsync(1, "POST", "/nodes", "[]")).Status);
        Assert.Equal("audit-failed", (await lab.AskAsync(1, "POST", "/nodes", "{}")).Code);
    });
}
