using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Tests.Simulation;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedRoutes;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class RunOrderTests
{
    private static readonly SuiteOptions Search = new() { InjectsFaults = true, Seeds = 0 };

    [Fact]
    public void Each_pass_begins_with_the_routes_that_have_failed_and_then_the_changed_ones()
    {
        using var folder = new TemporaryFolder();
        IEnumerable<string> Order(ScriptedRoutes routes)
        {
            ScriptedSuite suite = routes.ToSuite();
            SuiteReport report = suite.Explore(Search with { Memory = new SuiteMemory(folder.Path) });
            Assert.Equal(RowsOf(routes.ToSuite().Explore(Search with { Jobs = 3 })), RowsOf(report));
            return ScreeningsOf(suite);
        }

        // After the first pass, the others wait for A, which lists the faults of the workers.
        Assert.Equal([A, B, C, A, B, C], Order(new(C)));
        Assert.Equal([C, B, A, A, C, B], Order(new(B, C) { Edited = B }));
        Assert.Equal([B, C, A, A, B, C], Order(new()));
        Assert.Equal([C, A, B, A, C, B], Order(new() { Edited = C }));
        Assert.Equal([A, B, C, A, B, C], Order(new() { Edited = C }));
    }

    [Fact, Slow]
    public void Under_a_limit_every_route_is_screened_and_its_errors_confirmed_before_any_gets_a_new_host()
    {
        ScriptedSuite hurried = new ScriptedRoutes(C).ToSuite(), patient = new ScriptedRoutes(C).ToSuite();

        SuiteReport part = hurried.Explore(Search with { Time = TimeSpan.FromMilliseconds(50) });
        SuiteReport whole = patient.Explore(Search with { Time = TimeSpan.FromHours(1) });

        Assert.Equal([Route.Parse(C)], Assert.Single(part.Findings).Routes);
        Assert.All(part.Search!.Coverage, static route => Assert.Equal([RequestGaps.Unfinished], route.Gaps));
        Assert.Equal([A, B, C, A, B, C, A, B, C], ScreeningsOf(patient));
        Assert.Equal(RowsOf(hurried.Explore(Search)), RowsOf(whole));
    }

    [Fact]
    public void Shards_have_each_test_route_and_trial_once()
    {
        ScriptedSuite suite = new ScriptedRoutes(C).ToSuite();

        SuiteReport[] parts =
        [
            .. from number in Enumerable.Range(1, 5)
               let shard = new Shard(number, 5)
               select suite.Explore(Search with { Selects = shard.Includes, RouteShard = shard.Includes }) with { IsShard = true },
        ];

        Assert.All(parts, static part => Assert.NotEmpty(part.Search!.OfOtherShards));
        Assert.Equal(RowsOf(suite.Explore(Search)), RowsOf(parts));
    }

    [Theory]
    [InlineData("post /bills")]
    [InlineData("/bills")]
    [InlineData("*bill*")]
    public void A_route_that_is_not_selected_neither_passes_nor_frees_its_line_of_the_baseline(string pattern)
    {
        var baseline = Baseline.Parse($"# SimGraph baseline 1\nroute {B}\nroute {C}\nrule partial-write\n", "baseline.txt");

        SuiteReport report = SuiteBaseline.Apply(baseline, new ScriptedRoutes(C).ToSuite().Explore(Search with { Routes = [pattern] }));

        Assert.EndsWith(B, Assert.Single(report.BaselineNotes), StringComparison.Ordinal);
        Assert.Equal(2, TestOutcome.Of(report).Count(static row => row.IsSkipped));
        Assert.Matches("Routes: 1 checked, .* 2 not selected", RequestSearchTests.TextOf(report));
        Assert.Matches($"no route matches '/card'; the nearest are {C}, ", RouteText.Unmatched([pattern, "/card"], report));
    }

    [Theory]
    [InlineData("/add/1", true)]
    [InlineData("post /ADD/{id}", true)]
    [InlineData("GET /add/1", false)]
    [InlineData("/add", false)]
    [InlineData("/add/1/more", false)]
    public void A_pattern_may_fill_in_the_parameters_of_a_route(string pattern, bool matches) =>
        Assert.Equal(matches, RoutePattern.Matches(pattern, Route.Parse("POST /add/{id:int}")));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_first_run_that_overtakes_another_counts_unless_one_job_would_have_shared_it(bool sharesServers)
    {
        SoloSeries[] tests =
            [.. Enumerable.Range(1, 3).Select(static one => new SoloSeries(ScriptedSuite.Test($"A.{one}"), Search, new()))];
        var runs = new FirstRuns(tests, timeLimit: null, isStable: true);
        runs.Next()!.Start();
        runs.Next()!.Start();

        foreach (SoloSeries test in new[] { tests[1], tests[0] })
        {
            runs.End(test, () =>
            {
                test.Complete(0, test.QuietRun, new() { PassedOnSharedServers = sharesServers ? [test.Test.Name] : [] }, TimeSpan.Zero);
                runs.Observe(test);
            });
        }

        Assert.Equal(sharesServers ? 0 : 1, tests[1].Runs);
        Assert.Equal(sharesServers ? tests[1..] : null, runs.NextShared()?.Tests);
    }

    private static IEnumerable<string> RowsOf(params SuiteReport[] reports) => reports.SelectMany(TestOutcome.Of)
        .Select(static row => $"{row.Name} {row.SkipReason} {row.Notes} {string.Concat(row.Failures)}").Order(StringComparer.Ordinal);
}
