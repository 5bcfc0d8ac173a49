using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>Each of 40 tests takes ten seconds, and has a route of its own. All routes write the same table.</summary>
public sealed class EarlyTrialTests
{
    private static readonly TestMethod[] Tests = [.. Enumerable.Range(10, 40).Select(static one => ScriptedSuite.Test($"Bank.{one}"))];

    [Fact]
    public void Under_a_limit_trials_follow_the_first_test_and_get_half_of_the_time()
    {
        ScriptedSuite suite = Suite(hasPartners: false);
        TimeSpan limit = TimeSpan.FromSeconds(200);

        SuiteReport report = suite.Explore(new() { InjectsFaults = true, Time = limit, Deadline = new(limit, suite) });

        bool[] areTrials = [.. suite.Runs.Select(static run => run.Target is not null)];
        Assert.Equal([false, true, false, true], areTrials[..4]);
        Assert.InRange(suite.LatestOfFirstRuns!.Reached!.Value, 2, areTrials.Count(static isTrial => !isTrial));
        Assert.True(2 * areTrials.Count(static isTrial => isTrial) >= areTrials.Length - 1);
        Assert.Equal([Route.Parse("POST /10")], Assert.Single(report.Findings).Routes);
        Assert.Matches(@"Not reached in time \(\d+ tests\): Bank", RequestSearchTests.TextOf(report));
    }

    [Fact]
    public void Under_a_limit_each_screening_of_a_request_may_take_twice_the_steps_of_the_last()
    {
        var suite = new ScriptedSuite(Tests, static run => ResultOf(run, hasPartners: false) switch
        {
            { Report: ScreenReport report } result when run.Job is ScreenJob { Pass: Pass.First } =>
                result with { Report = report with { EndedAt = report.Remaining[0].Trial } },
            var result => result,
        });
        TimeSpan limit = TimeSpan.FromHours(1);

        suite.Explore(new() { InjectsFaults = true, Time = limit, Deadline = new(limit, suite), Routes = ["/10"] });

        long[] budgets = [.. suite.Runs.Select(static run => (run.Job as ScreenJob)?.StepBudget).OfType<long>().Distinct()];
        Assert.Equal([budgets[0], 2 * budgets[0]], budgets);
    }

    [Fact]
    public void An_early_search_gets_the_partners_of_later_tests_whatever_the_jobs()
    {
        ScriptedSuite one = Suite(hasPartners: true), three = Suite(hasPartners: true);
        var options = new SuiteOptions { InjectsFaults = true, OnlyTrials = true, Seeds = 0, Routes = ["/10"] };

        one.Explore(options);
        SuiteReport report = three.Explore(options with { Jobs = 3 });

        Assert.NotNull(one.Runs.ElementAt(1).Target);
        Assert.Equal([0, CheckLimits.Partners.Max], PartnersOf(one));
        Assert.Equal(PartnersOf(one), PartnersOf(three));
        Assert.DoesNotContain(RequestGaps.Unfinished, Assert.Single(report.Search!.Coverage).Gaps);
        Assert.Contains(CheckLimits.Partners.Gap, report.Search.Coverage[0].Gaps);

        static IEnumerable<int> PartnersOf(ScriptedSuite suite) =>
            from run in suite.Runs where run.Job is ScreenJob select run.Target!.Partners.Count;
    }

    private static ScriptedSuite Suite(bool hasPartners) =>
        new(Tests, run => ResultOf(run, hasPartners)) { Milliseconds = static _ => 10_000 };

    private static TestRunResult ResultOf(TestRun run, bool hasPartners)
    {
        TestRunResult result = new ScriptedRoutes("POST /10").ToSuite().Run(run, default);
        if (result.Report is ObserveReport listing)
        {
            string path = $"/{run.Tests[0].Method}";
            RequestMessage? message = hasPartners ? new("POST", $"http://localhost{path}", [], string.Empty) : null;
            ObservedRequest request = listing.Requests[0] with { Route = Route.OfHttp("POST", path), Message = message };
            return result with { Report = new ObserveReport { Requests = [request] } };
        }

        if (result.Report is not ScreenReport report)
        {
            return result;
        }

        var overlap = new TrialResult(new(new OverlapTrial()), report.References[0].First with { OtherStatus = 409 }) { IsInjected = true };
        TrialResult[] trials = [.. report.Trials, .. hasPartners && run.Job is ScreenJob { Pass: Pass.First } ? new[] { overlap } : []];
        return result with { Report = report with { Trials = trials } };
    }
}
