// Tests that a node which cannot serve names the cause, and that it recovers without a restart once its disk works.

using System.Diagnostics.Metrics;
using System.Text;
using SimGraph.Http;
using SimGraph.Http.Prometheus;
using SimGraph.Simulation.Disk;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class NodeHealthTests
{
    private static readonly TimeSpan Outage = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Noticed = TimeSpan.FromSeconds(7);

    [Fact]
    public void The_audit_log_recovers_from_a_full_disk_with_a_line_for_each_applied_change() => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 1, "first");
        lab.Machines[0].Disk.FillFor(Outage);
        string large = $$$"""{"properties":{"text":"{{{new string('x', 5000)}}}"}}""";
        Assert.Equal("audit-failed", (await lab.AskAsync(1, "POST", "/nodes", large)).Code);
        await lab.DelayAsync(Noticed);
        Assert.Equal("audit-failed", (await lab.AskAsync(1, "POST", "/nodes", "{}")).Code);
        await RequireUnreadyAsync(lab, "no space is left");

        await RequireRecoveryAsync(lab);
        await lab.CreateAsync(1, 1, "third");
        Assert.Equal("{\"nodes\":2}\n", (await lab.AskAsync(1, "GET", "/count")).Text);
        string[] lines = (await lab.AskAsync(1, "GET", "/audit")).Lines;
        Assert.Equal(2, lines.Count(static line => line.Contains("\"outcome\":\"success\"", StringComparison.Ordinal)));
        Assert.True((await lab.AskAsync(1, "GET", "/audit/verification")).Json.GetProperty("sound").GetBoolean());
    });

    [Fact]
    public void A_node_that_starts_on_a_full_disk_applies_no_change_that_it_cannot_audit() => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 1, "first");
        lab.Machines[0].Crash();

        // The node itself can still start.
        SimulatedDisk disk = lab.Machines[0].Disk;
        disk.Faults = disk.Faults with { CapacityBytes = disk.BytesUsed + (32 << 10) };
        await lab.RestartAsync(1);
        Assert.Equal("audit-failed", (await lab.AskAsync(1, "POST", "/nodes", "{}")).Code);

        disk.Faults = DiskFaultOptions.None;
        await RequireRecoveryAsync(lab);
        await lab.CreateAsync(1, 1, "second");
    });

    [Fact]
    public void A_majority_with_uncertain_logs_names_the_term_and_the_remedy() => HttpLab.Run(3, async lab =>
    {
        await lab.CreateAsync(1, 1, "first");
        ulong term = lab.Nodes[0].Status.Last.Term;
        Array.ForEach(lab.Machines, static machine => machine.PowerLoss());
        SimulatedDisk disk = lab.Machines[0].Disk;
        string segment = disk.Files().Last(static path => path.StartsWith("log/wal-", StringComparison.Ordinal));
        Assert.True(disk.FlipBit(segment, disk.Peek(segment)!.Length - 1, bit: 0));
        await lab.RestartAsync(1);
        await lab.RestartAsync(2);
        await lab.DelayAsync(Noticed);
        await RequireUnreadyAsync(lab, $"--accept-cut-log {term}");
        RequireMetric(lab, "uncertain-log");

        await lab.RestartAsync(3);
        await RequireRecoveryAsync(lab);
    });

    [Fact]
    public void A_node_whose_log_hangs_is_not_ready() => HttpLab.Run(1, async lab =>
    {
        lab.Machines[0].Disk.StallFor(Outage, "log");
        Assert.Equal(504, (await lab.AskAsync(1, "POST", "/nodes", "{}")).Status);
        await lab.DelayAsync(Noticed);
        await RequireUnreadyAsync(lab, "waits for a write to its log");
        RequireMetric(lab, "disk-stalled");
        await RequireRecoveryAsync(lab);
    });

    [Fact]
    public void A_node_whose_state_hangs_is_not_ready() => HttpLab.Run(
        1,
        async lab =>
        {
            string[] nodes = await lab.CreateAsync(1, 1, "first");
            while (lab.Nodes[0].Status.Durable.Index == 0)
            {
                await lab.CreateAsync(1, 1, "other");
            }

            lab.Machines[0].Disk.StallFor(Outage, "state");
            Assert.Equal(504, (await lab.AskAsync(1, "PUT", $"/nodes/{nodes[0]}/properties/key", "1")).Status);
            await lab.DelayAsync(Noticed);
            await RequireUnreadyAsync(lab, "work on the state makes no progress");
            RequireMetric(lab, "state-stalled");
            await RequireRecoveryAsync(lab);
        },
        configureNode: static options => options with { State = new() { Tree = new() { Folder = "state", BlockCacheBytes = 0 } } });

    [Fact]
    public void A_node_whose_log_stays_full_is_not_ready() => HttpLab.Run(
        1,
        async lab =>
        {
            lab.Machines[0].Disk.StallFor(Outage, "state");
            string large = $$$"""{"properties":{"text":"{{{new string('x', 30_000)}}}"}}""";
            while ((await lab.AskAsync(1, "POST", "/nodes", large)).Status < 400)
            {
            }

            await lab.DelayAsync(Noticed);
            await RequireUnreadyAsync(lab, "the log is full");
            RequireMetric(lab, "log-full");
            await RequireRecoveryAsync(lab);
        },
        configureNode: static options => options with { LogBytesMax = 128 << 10, RequestBytesMax = 64 << 10 });

    private static async Task RequireUnreadyAsync(HttpLab lab, string reason)
    {
        MemoryExchange health = await lab.AskAsync(1, "GET", "/health/ready");
        Assert.Equal(503, health.Status);
        Assert.Contains(reason, health.Text, StringComparison.Ordinal);
    }

    private static void RequireMetric(HttpLab lab, string cause)
    {
        using var meter = new Meter("SimGraph");
        using var page = new MetricsPage(meter);
        _ = new NodeMetrics(meter, lab.Nodes[0], static () => 0);
        Assert.Contains(
            $"simgraph_node_unready{{cause=\"{cause}\"}} 1\n", Encoding.UTF8.GetString(page.Render().Span), StringComparison.Ordinal);
    }

    private static async Task RequireRecoveryAsync(HttpLab lab)
    {
        await lab.DelayAsync(Outage);
        Assert.Equal("{\"healthy\":true,\"reasons\":[]}\n", (await lab.AskAsync(1, "GET", "/health/ready")).Text);
    }
}
