using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Driver.Fixes;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedRoutes;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>The routes A and B change one column, and C changes another. Each may lose an update.</summary>
public sealed class ColumnGroupsTests
{
    private static readonly SuiteOptions Search = new() { InjectsFaults = true, Seeds = 0 };
    private static readonly string[] Routes = [A, B, C];

    [Fact]
    public void Reports_have_one_finding_for_each_column_and_each_route_fails()
    {
        SuiteReport report = Suite(A, B, C).Explore(Search);

        Assert.Matches($"(?s)error: {A} .*Same column: {B} has a lost update.*error: {C} .*: 2 errors", RequestSearchTests.TextOf(report));
        Assert.Equal((2, 2), (TestOutcome.ResultsOf(report).Findings.Count, ReportPage.Of(report).Findings.Count));
        Assert.All(ReportPage.Of(report).Routes, static route => Assert.Equal("error", route.Cells[0].State));
        Assert.Equal(Routes, from row in TestOutcome.Of(report) where row.HasFailed select row.Name);
    }

    [Theory]
    [InlineData(A, B)]
    [InlineData(B, A)]
    public void A_baseline_of_one_route_leaves_the_other_open(string accepted, string open)
    {
        var baseline = Baseline.Parse($"Shop.Tests\t-\terror\tRequest overlap {accepted}\n", "baseline.txt");

        SearchResults results = TestOutcome.ResultsOf(SuiteBaseline.Apply(baseline, Suite(A, B).Explore(Search)));

        Assert.Equal([open], Assert.Single(results.Findings).Routes);
        Assert.Equal(1, results.Accepted);
    }

    [Fact]
    public void A_finding_is_fixed_only_with_all_open_errors_about_its_column()
    {
        static FixState After(SuiteOptions search, params string[] faulty)
        {
            TestFinding found = Suite(A, B, C).Explore(search).Findings[0];
            var known = new KnownFailure(found.Result.Signature, [found.Test], found.Context!) { IsSwept = true };
            return new TestFixCheck(known, Suite(faulty), new SuiteOptions()).Run(CancellationToken.None).State;
        }

        Assert.Equal((FixState.StillFails, FixState.Fixed), (After(Search, B), After(Search, C)));
        Assert.Equal(FixState.Fixed, After(Search with { Accepts = static found => found.Routes.Contains(Route.Parse(B)) }, B));
    }

    private static ScriptedSuite Suite(params string[] faulty) => new(
        [ScriptedSuite.Test("Shop.Sells")],
        run => RequestResults.Judge(run, ScriptedSuite.Passed with { Report = ReportOf(run.Job!, faulty) }));

    private static JobReport ReportOf(SearchJob job, string[] faulty)
    {
        ObservedCall[] calls = [new("UPDATE stock", "UPDATE stock") { Owner = CallOwners.Request, Writes = true }];
        if (job is not RequestJob { Plan: var plan })
        {
            IEnumerable<ObservedRequest> sent = Routes.Select((route, number) =>
                new ObservedRequest(number, Route.Parse(route)) { Test = "Shop.Sells", Status = 200, Calls = calls });
            return new ObserveReport { Requests = [.. sent] };
        }

        RequestOutcome both = Leaving(faulty.Contains($"{plan.Route}") ? "49" : "48") with { OtherStatus = 200 };
        var overlap = new TrialResult(new(new OverlapTrial()) { Call = calls[0].Name }, both) { IsInjected = true };
        return job is ConfirmJob ? new ConfirmReport(overlap) : new ScreenReport
        {
            References = [new(new(Reference.Once), Leaving("49")), new(new(Reference.Sequence), Leaving("49")) { Second = Leaving("48") }],
            Trials = [overlap],
        };

        RequestOutcome Leaving(string value) => new(200)
        {
            Calls = calls,
            Rows = [new("stock", "1") { Kind = RowChangeKind.Updated, Columns = [new($"{plan.Route}" == C ? "a" : "b", "50", value)] }],
        };
    }
}
