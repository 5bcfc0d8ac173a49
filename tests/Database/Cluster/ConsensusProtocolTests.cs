using FsCheck.Xunit;
using SimGraph.Properties.Consensus;
using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Cluster;

/// <summary>Runs the protocol under random schedules, with every network fault and with crashes at every stage.</summary>
public sealed class ConsensusProtocolTests
{
    private const int Schedules = 2000;
    private const int StepsPerSchedule = 3000;

    [Fact, Nightly("seeds")]
    public void Safety_holds_in_every_schedule_and_progress_returns_when_the_faults_end()
    {
        CampaignReport report = new Explorer(new ConsensusCoresScenario(), new ExplorerOptions { Seeds = Schedules, Jobs = 1 })
            .Run(TestContext.Current.CancellationToken);
        Assert.Empty(report.Violations);

        // Schedules in which nothing happens prove nothing.
        Assert.Empty(report.RequiredProbesMissed);
        Assert.InRange(report.Counters["cluster.commits"], Schedules * 5, long.MaxValue);
        Assert.InRange(report.Counters["consensus.membership-changes"], Schedules, long.MaxValue);
        Assert.InRange(report.Counters["consensus.disks-lost"], Schedules / 20, long.MaxValue);
        Assert.InRange(report.Counters["consensus.resignations"], 1, long.MaxValue);
        Assert.InRange(report.Counters["consensus.reads"], Schedules, long.MaxValue);
        Assert.InRange(report.Counters["consensus.reads-failed"], 1, long.MaxValue);
    }

    [Property(MaxTest = 200)]
    public void No_lease_read_is_stale_while_clock_drift_is_within_the_bound(int seed, byte drift)
    {
        double bound = drift / 255.0;
        Play(seed & int.MaxValue, ClusterOf(seed & int.MaxValue, new CoreClocks(bound, Spread: bound)));
    }

    [Fact, Slow]
    public void Leases_are_granted_and_a_stale_read_is_found_when_clocks_break_the_bound()
    {
        int granted = 0;
        int stale = 0;
        for (int seed = 0; seed < 300; seed++)
        {
            CoreCluster cluster = ClusterOf(seed, new CoreClocks(Bound: 0.1, Spread: 4));
            try
            {
                Play(seed, cluster);
            }
            catch (ProtocolViolationException violation)
            {
                Assert.Matches("^a stale lease read|^a lease outlives", violation.Message);
                stale++;
            }

            granted += cluster.Checker.LeaseReads;
        }

        TestContext.Current.TestOutputHelper?.WriteLine($"{granted} lease reads, {stale} schedules with a stale one");
        Assert.True(granted > 1000, $"only {granted} lease reads were granted");
        Assert.True(stale > 0, "no stale read was found, so the check may be unable to find one");
    }

    private static ConsensusPlan PlanOf(int seed) =>
        new(seed, Founders: 1 + (seed % 7), StepsPerSchedule, HasLeases: true, DriftPercent: 0);

    private static CoreCluster ClusterOf(int seed, CoreClocks clocks) => new(PlanOf(seed), new CountingProbes(static () => false), clocks);

    private static void Play(int seed, CoreCluster cluster)
    {
        foreach (CoreStep step in new CoreSchedule(PlanOf(seed), cluster).Steps())
        {
            cluster.Play(step);
        }
    }
}
