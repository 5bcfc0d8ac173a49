using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Soak.TestSuites;
using SimGraph.Tests.Simulation;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class SuiteDeadlineTests : IDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly TemporaryFolder _memory = new();

    public void Dispose() => _memory.Dispose();

    [Fact]
    public void A_long_first_pass_ends_on_time_and_the_next_campaign_begins_with_the_rest()
    {
        var suite = new ScriptedSuite(Tests(100), static _ => Passed) { Milliseconds = static _ => 1000 };

        SuiteReport first = Explore(suite), second = Explore(suite);

        Assert.InRange(first.Elapsed.TotalSeconds, 60, 85);
        Assert.Equal((65, 35), (first.Tests.Count, TestOutcome.Of(first).Count(static row => row.SkipReason == "not reached")));
        Assert.Empty(first.Unfinished.Intersect(second.Unfinished));
    }

    [Fact]
    public void An_endless_test_is_named_and_set_aside_and_the_next_campaign_tries_it_only_at_the_end()
    {
        TestMethod[] tests = Tests(3);
        var suite = new ScriptedSuite(tests, static _ => Passed) { Endless = tests[1], Milliseconds = static _ => 100 };

        SuiteReport report = Explore(suite);
        suite.Runs.Clear();
        Explore(suite);

        Assert.Equal(new UnfinishedTest("Shop.Tests", tests[1], IsSlow: true), Assert.Single(report.Unfinished));
        Assert.Contains("1 test had a run that was set aside", report.Shortcoming, StringComparison.Ordinal);
        Assert.Equal([tests[1].Name], suite.NamedAsSlow.Distinct());
        Assert.All(report.Tests, static test => Assert.InRange(test.Runs, 100, 300));
        Assert.InRange(report.Elapsed.TotalSeconds, 50, 65);
        Assert.Equal((1, tests[1]), (suite.RunsOf(tests[1]), suite.Runs.Last().Tests[0]));
    }

    [Fact]
    public void A_first_run_is_slow_only_in_comparison_with_the_others()
    {
        var timeouts = new RunTimeouts(new() { Time = 4 * Minute, StopsSlowRuns = true }, startUp: TimeSpan.Zero);
        timeouts.TakeForFirstRun();
        Func<TimeSpan?> limit = timeouts.TakeForFirstRun();
        Assert.Equal(2 * Minute, limit());

        timeouts.OnFirstRunEnded(Minute / 2);
        Assert.Equal(1.5 * Minute, limit());

        timeouts.OnFirstRunEnded(TimeSpan.FromSeconds(1));
        timeouts.OnFirstRunEnded(TimeSpan.FromSeconds(1));
        Assert.Equal(Minute / 3, limit());
    }

    [Fact]
    public void A_test_that_warms_up_its_process_is_not_slow_but_ends_on_time()
    {
        TestMethod[] tests = Tests(2);
        var suite = new ScriptedSuite(tests, static _ => Passed) { Endless = tests[0], IsLoading = true, Milliseconds = static _ => 100 };

        SuiteReport report = Explore(suite);

        Assert.False(Assert.Single(report.Unfinished).IsSlow);
        Assert.Empty(suite.NamedAsSlow);
        Assert.InRange(report.Elapsed.TotalSeconds, 60, 90);
    }

    [Fact]
    public void A_test_that_was_flaky_runs_first_and_more_often()
    {
        TestMethod[] tests = Tests(3);
        Explore(new(tests, run => run.Tests[0] == tests[2] && run.Seed == 2 ? Failed(tests[2]) : Passed) { Milliseconds = _ => 200 });
        var suite = new ScriptedSuite(tests, static _ => Passed) { Milliseconds = static _ => 200 };

        Explore(suite);

        Assert.Equal(tests[2], suite.Runs.First().Tests[0]);
        Assert.True(suite.RunsOf(tests[2]) > 4 * suite.RunsOf(tests[0]));
    }

    [Fact]
    public void Assemblies_that_all_need_more_time_share_one_limit()
    {
        var suite = new ScriptedSuite(Tests(200), static _ => Passed) { Milliseconds = static _ => 500 };
        var deadline = new SuiteDeadline(Minute, suite);

        for (int left = 4; left > 0; left--)
        {
            deadline.Share = 1.0 / left;
            Assert.NotEmpty(suite.Explore(new() { Time = Minute, Deadline = deadline }).Tests);
        }

        Assert.InRange(suite.GetElapsedTime(0).TotalSeconds, 60, 85);
    }

    [Theory]
    [InlineData(true, 45, 15, 40)]
    [InlineData(true, 500, 5, 30)]
    [InlineData(false, 45, 60, 85)]
    public void A_chosen_limit_includes_the_preparation_but_leaves_time_for_tests(bool isChosen, int preparation, int least, int most)
    {
        var suite = new ScriptedSuite(Tests(200), static _ => Passed) { Milliseconds = static _ => 500 };
        var deadline = new SuiteDeadline(Minute, suite) { Preparation = TimeSpan.FromSeconds(preparation), CountsPreparation = isChosen };

        Assert.NotEmpty(suite.Explore(new() { Time = Minute, Deadline = deadline }).Tests);

        Assert.InRange(suite.GetElapsedTime(0).TotalSeconds, least, most);
    }

    private static TestMethod[] Tests(int count) => [.. Enumerable.Range(0, count).Select(static index => Test($"T{index}.One"))];

    private SuiteReport Explore(ScriptedSuite suite) =>
        suite.Explore(new() { Time = Minute, Deadline = new(Minute, suite), StopsSlowRuns = true, Memory = new(_memory.Path) });
}
