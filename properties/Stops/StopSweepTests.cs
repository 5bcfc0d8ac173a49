using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Suites;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>
/// Stops a long sequence of disk calls at each of them. A step such as the change of a manifest is too short for random moments to meet it
/// reliably.
/// </summary>
public sealed class StopSweepTests
{
    private static readonly StopPlan Plain = new(
        Seed: 1, Variant: 0, TimeSpan.Zero, StopFault.None, TimeSpan.Zero, HungTime: TimeSpan.FromSeconds(70), Stops: 1, TimeSpan.Zero);

    public StopSweepTests() =>
        Assert.SkipWhen(SuiteExploration.Current is not null, "a soak session starts every test to list it, and these take no seeds");

    // The calls suffice to take the backup and to restore the first node.
    [Fact, Slow]
    public void A_backup_and_its_restore_can_be_cancelled_at_each_disk_call() =>
        Sweep(new BackupStops(), Plain with { Variant = 2 }, diskCalls: 120, "restoring");

    [Fact, Nightly("properties")]
    public void A_read_replica_can_be_stopped_while_any_disk_call_hangs()
    {
        TimeSpan lead = TimeSpan.FromMilliseconds(50);
        StopPlan plan = Plain with { Variant = 1, Fault = StopFault.HungDisk, Moment = lead, FaultLead = lead };
        Sweep(new ReadReplicaStops(), plan, diskCalls: 50, "following");
    }

    private static void Sweep(StopSubject subject, StopPlan plan, int diskCalls, string state)
    {
        var met = new HashSet<string>();
        for (int calls = 1; calls <= diskCalls; calls++)
        {
            RunResult result = StopRun.Run(subject, plan with { DiskCallsBeforeFault = calls });
            Assert.True(result.Violation is null, $"a stop at disk call {calls}: {result.Violation}");
            met.UnionWith(result.Counters.Keys);
        }

        Assert.Contains(state, met);
    }
}
