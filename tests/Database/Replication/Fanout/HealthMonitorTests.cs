using SimGraph.Replication.Fanout.Health;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

public sealed class HealthMonitorTests
{
    private readonly HealthMonitor _monitor = new(new HealthOptions());

    [Fact]
    public void A_new_replica_is_healthy_and_the_time_before_its_first_report_is_not_counted()
    {
        _monitor.Published(10, Seconds(0));

        (ReplicaHealth before, ReplicaStanding after) = _monitor.RecordReport("r", 10, Seconds(5000));

        Assert.Equal(ReplicaHealth.None, before);
        Assert.Equal(ReplicaHealth.Healthy, after.Health);
        Assert.Equal(TimeSpan.Zero, after.Silence);
    }

    [Fact]
    public void A_replica_that_is_ahead_of_the_publisher_has_no_lag()
    {
        _monitor.Published(10, Seconds(0));

        ReplicaStanding standing = _monitor.RecordReport("r", 11, Seconds(60)).After;

        Assert.Equal(0ul, standing.IndexesBehind);
        Assert.Equal(TimeSpan.Zero, standing.Lag);
        Assert.Equal(ReplicaHealth.Healthy, standing.Health);
    }

    [Theory]
    [InlineData(1000, ReplicaHealth.Healthy)]
    [InlineData(1001, ReplicaHealth.Degraded)]
    public void A_replica_that_lags_by_many_entries_is_degraded(int lag, ReplicaHealth expected)
    {
        _monitor.Published(5000, Seconds(0));

        Assert.Equal(expected, _monitor.RecordReport("r", 5000 - (ulong)lag, Seconds(1)).After.Health);
    }

    [Theory]
    [InlineData(10, ReplicaHealth.Healthy)]
    [InlineData(11, ReplicaHealth.Degraded)]
    public void A_replica_that_lacks_one_entry_for_too_long_is_degraded(int seconds, ReplicaHealth expected)
    {
        _monitor.Published(7, Seconds(0));
        _monitor.Published(8, Seconds(100));
        _monitor.Published(9, Seconds(100 + seconds));

        ReplicaStanding standing = _monitor.RecordReport("r", 7, Seconds(100 + seconds)).After;

        Assert.Equal(Seconds(seconds), standing.Lag);
        Assert.Equal(expected, standing.Health);
    }

    [Theory]
    [InlineData(5, ReplicaHealth.Healthy)]
    [InlineData(6, ReplicaHealth.Degraded)]
    [InlineData(29, ReplicaHealth.Degraded)]
    [InlineData(30, ReplicaHealth.Unhealthy)]
    [InlineData(100_000, ReplicaHealth.Unhealthy)]
    public void Silence_makes_a_replica_degraded_then_unhealthy_and_a_report_heals_it(int silence, ReplicaHealth expected)
    {
        _monitor.RecordReport("r", 1, Seconds(1));

        Assert.Equal(expected, Assert.Single(_monitor.Assess(Seconds(1 + silence))).Health);
        (ReplicaHealth before, ReplicaStanding after) = _monitor.RecordReport("r", 1, Seconds(1 + silence));
        Assert.Equal(expected, before);
        Assert.Equal(ReplicaHealth.Healthy, after.Health);
        Assert.Equal(ReplicaHealth.Healthy, Assert.Single(_monitor.Assess(Seconds(2 + silence))).Health);
    }

    [Fact]
    public void The_replica_that_was_silent_longest_is_evicted_at_the_limit()
    {
        var monitor = new HealthMonitor(new HealthOptions { ReplicasMax = 2 });
        monitor.RecordReport("a", 1, Seconds(2));
        monitor.RecordReport("b", 1, Seconds(1));
        monitor.RecordReport("c", 1, Seconds(3));

        Assert.Equal(["a", "c"], monitor.Assess(Seconds(3)).Select(standing => standing.Name));
    }

    private static TimeSpan Seconds(int seconds) => TimeSpan.FromSeconds(seconds);
}
