using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class SharedSeriesTests
{
    private static readonly TestMethod[] Tests = [.. ((string[])["A.1", "A.2", "A.3", "A.4", "B.1", "B.2"]).Select(Test)];
    private static readonly TestMethod Third = Tests[2];
    private static readonly SuiteOptions FirstRuns = new() { Seeds = 100, CpuTime = TimeSpan.Zero };

    [Fact]
    public void The_other_tests_of_a_fixture_with_servers_have_one_first_run()
    {
        ScriptedSuite suite = SuiteOf(thirdFails: static _ => false);

        SuiteReport report = suite.Explore(FirstRuns);

        Assert.Equal(["A.1", "A.2 A.3 A.4", "B.1", "B.2"], RunsOf(suite));
        Assert.Equal((6, 0), (report.Tests.Count, report.Findings.Count));
    }

    [Fact]
    public void A_test_that_does_not_pass_in_that_run_is_judged_alone()
    {
        ScriptedSuite suite = SuiteOf(thirdFails: static run => run.Tests.Count > 1);

        Assert.Empty(suite.Explore(FirstRuns).Findings);
        Assert.Equal(["A.1", "A.2 A.3 A.4", "B.1", "B.2", "A.3"], RunsOf(suite));
    }

    [Fact]
    public void A_test_that_passes_only_in_that_run_depends_on_the_order()
    {
        ScriptedSuite suite = SuiteOf(thirdFails: static run => run.Tests.Count == 1);

        Assert.Equal(["A.2"], Assert.Single(suite.Explore(new SuiteOptions { Seeds = 5 }).Findings).Prerequisites);
    }

    private static IEnumerable<string> RunsOf(ScriptedSuite suite) =>
        suite.Runs.Select(static run => string.Join(' ', run.Tests.Select(static test => test.Name)));

    private static ScriptedSuite SuiteOf(Func<TestRun, bool> thirdFails) => new(Tests, run =>
    {
        TestRunResult result = run.Tests.Contains(Third) && thirdFails(run) ? Failed(Third) : Passed;
        IEnumerable<string> sharing = run.Tests.Where(static test => test.Class == "A").Select(static test => test.Name);
        return result with { PassedOnSharedServers = [.. sharing.Where(name => name != result.Test)] };
    });
}
