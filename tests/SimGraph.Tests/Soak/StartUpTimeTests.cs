using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Nightly;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Start-up does not count against <c>--time</c>, within a bound.</summary>
public sealed class StartUpTimeTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(5);

    private readonly SteppedClock _clock = new();

    [Theory]
    [InlineData(20, false, 6)]
    [InlineData(32, false, 4)]
    [InlineData(3, true, 3)]
    public void A_campaign_excludes_up_to_30_seconds_of_a_cold_first_run(int firstSeconds, bool isWarm, long runs)
    {
        var scenario = new ExplorationScenario("slow-start", (world, _) =>
        {
            _clock.Advance(world.Options.Seed == 1 ? firstSeconds : 1);
            return Task.CompletedTask;
        });
        Assert.Equal(runs, Explore(scenario, isWarm).Runs);
    }

    [Fact]
    public void A_run_that_outlasts_the_time_gets_its_verdict()
    {
        // The campaign watches its runs twice after the time is up, and only then does this one reach its limit.
        int watched = 0;
        var scenario = new ExplorationScenario("endless", async (_, harness) =>
        {
            _clock.Advance(3600);
            for (int before = Volatile.Read(ref watched), steps = 0; steps < 5000; steps += Volatile.Read(ref watched) > before + 1 ? 1 : 0)
            {
                await Task.Yield();
            }

            while (true)
            {
                await harness.Clock.DelayAsync(TimeSpan.FromDays(2), CancellationToken.None);
            }
        });
        var options = new ExplorerOptions { Time = Limit, Jobs = 1, Clock = _clock };
        CampaignReport report = new Explorer(scenario, options) { Watcher = () => Interlocked.Increment(ref watched) }
            .Run(TestContext.Current.CancellationToken);
        Assert.Equal(("liveness.time-limit", 0L), (Assert.Single(report.Violations).First.Name, report.Unfinished));
    }

    [Fact]
    public void A_session_excludes_up_to_a_minute_of_the_first_turn_of_each_scenario()
    {
        var session = new SessionClock(_clock);
        Assert.Equal(5, CountedSeconds("one", 20));
        Assert.Equal(20, CountedSeconds("one", 20));
        Assert.Equal(2, CountedSeconds("quick", 2));
        Assert.Equal(540, CountedSeconds("hanging", 600));

        double CountedSeconds(string scenario, int seconds)
        {
            TimeSpan before = session.Elapsed;
            session.BeginTurn(scenario, Limit);
            _clock.Advance(seconds);
            session.EndTurn();
            return (session.Elapsed - before).TotalSeconds;
        }
    }

    [Fact]
    public void The_time_of_a_Coyote_test_begins_after_its_first_schedule()
    {
        var time = new CoyoteTestTime(Limit, _clock);
        _clock.Advance(20);
        Assert.False(time.IsUp());
        _clock.Advance(4);
        Assert.False(time.IsUp());
        _clock.Advance(1);
        Assert.True(time.IsUp());
    }

    private CampaignReport Explore(IScenario scenario, bool isWarm)
    {
        var options = new ExplorerOptions { Time = Limit, Jobs = 1, RunTwicePercent = 0, Clock = _clock, IsWarm = isWarm };
        return new Explorer(scenario, options).Run(TestContext.Current.CancellationToken);
    }
}
