using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

/// <summary>
/// Tests lease reads with clocks that stay within the drift bound and keep running during suspensions, and with clocks that do not. The
/// latter prove that the tests can detect a stale read.
/// </summary>
public sealed class ClusterLeaseTests
{
    private const int Seeds = 12;

    [Fact, Slow]
    public void A_partitioned_leader_serves_no_stale_reads_while_its_clock_stays_within_the_bound()
    {
        for (ulong seed = 1; seed <= Seeds; seed++)
        {
            RunResult result = Run(seed, driftPartsPerMillion: -90_000);
            Assert.Null(result.Violation);
        }
    }

    [Fact]
    public void A_stale_read_is_found_when_the_clock_of_the_leader_breaks_the_bound()
    {
        string? found = null;
        for (ulong seed = 1; seed <= Seeds && found is null; seed++)
        {
            found = Run(seed, driftPartsPerMillion: -980_000).Violation?.Name;
        }

        Assert.StartsWith("history.", found, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_leader_that_was_suspended_reads_nothing_stale()
    {
        for (ulong seed = 1; seed <= Seeds / 2; seed++)
        {
            RunResult result = RunSuspended(seed, clocksStop: false);
            Assert.Null(result.Violation);
            Assert.True(result.Faults["machine.suspension"] > 0);
        }
    }

    [Fact, Nightly("seeds")]
    public void A_stale_read_is_found_when_the_clock_of_the_leader_stops_while_it_is_suspended()
    {
        string? found = null;
        for (ulong seed = 1; seed <= Seeds && found is null; seed++)
        {
            found = RunSuspended(seed, clocksStop: true).Violation?.Name;
        }

        Assert.StartsWith("history.", found, StringComparison.Ordinal);
    }

    private static RunResult Run(ulong seed, int driftPartsPerMillion) => Run(seed, new ClusterPlan
    {
        Clients = new() { Count = 8, ThinkTimeMax = TimeSpan.FromMilliseconds(400), ReadPercent = 95 },
        SafetyTime = TimeSpan.FromSeconds(12),
        Faults =
        [
            new(TimeSpan.FromSeconds(3), MachineFaultKind.ClockDrift, FaultTarget.Leader, 0, TimeSpan.Zero, driftPartsPerMillion),
            new(TimeSpan.FromSeconds(3.1), MachineFaultKind.CutFromPeers, FaultTarget.Leader, 0, TimeSpan.FromSeconds(8), 0),
        ],
    });

    /// <summary>
    /// A read is stale if it reaches the old leader after another client has written to the new leader, and is answered before the old
    /// leader learns of its successor. Many clients with short timeouts make this likely.
    /// </summary>
    private static RunResult RunSuspended(ulong seed, bool clocksStop) => Run(seed, new ClusterPlan
    {
        Clients = new() { Count = 40, ThinkTimeMax = TimeSpan.FromMilliseconds(800), RequestLimitPercent = 100, ReadPercent = 90 },
        SafetyTime = TimeSpan.FromSeconds(20),
        ClocksStopWhileSuspended = clocksStop,
        Faults =
            [.. Enumerable.Range(1, 9).Select(static time => new PlannedFault(
                TimeSpan.FromSeconds((2 * time) - 1), MachineFaultKind.Suspend, FaultTarget.Leader, 0, TimeSpan.FromSeconds(1.1), 0))],
    });

    private static RunResult Run(ulong seed, ClusterPlan plan) => new ClusterScenario().Run(
        new WorldOptions { Seed = seed },
        plan with
        {
            Nodes = 3, Clients = plan.Clients with { Counters = 1, LeaseReadPercent = 100 }, LeaseDriftBoundPartsPerMillion = 100_000,
        }).Result;
}
