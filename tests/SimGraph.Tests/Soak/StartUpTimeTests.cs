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
    public void A_first_run_that_hangs_is_abandoned()
    {
        var scenario = new ExplorationScenario("endless", async (_, _) =>
        {
            // The longest start-up, the limit, and the grace.
            _clock.Advance(30 + 5 + 10);
            while (true)
            {
                await Task.Yield();
            }
        });
        CampaignReport report = Explore(scenario, isWarm: false);
        Assert.Equal((0L, 1L, 7), (report.Runs, report.Unfinished, report.ExitCode));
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
        var time = new ScheduleTime(Limit, _clock);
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
