using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.TestSuites;

// JUnit and TRX know only test cases that pass, fail or are skipped. Each test and each route becomes such a row. A finding about a request
// belongs to the rows of its routes, because any test might have sent it. A route with a gap is skipped, so that it never looks checked.
/// <summary>Translates tests, routes and their findings for result files.</summary>
internal static class TestOutcome
{
    private const string Routes = "routes";

    public static SearchResults ResultsOf(SuiteReport report) => new(Of(report), report.Elapsed)
    {
        Findings = FindingsOf(report with { Findings = [.. ColumnGroups.Join(report.Findings)] }),
        Accepted = report.Findings.Count(static one => one.IsAccepted),
        Shortcoming = report.IsInterrupted ? "interrupted" : report.Mistake ?? report.Shortcoming,
        Gaps = RunGaps.Sentences(report.Counters),
        Summary =
            [.. SummaryOf(report), .. PreemptionText.Summary(report), .. report.RequestNotes.Select(SafeText.Of), .. report.BaselineNotes],
    };

    /// <summary>See <see cref="SearchResults.Findings"/>.</summary>
    public static Finding[] FindingsOf(SuiteReport report) =>
    [
        .. from found in report.Findings
           where found is { FailsCommand: true } or { Rank: FindingRank.Error or FindingRank.Warning, IsAccepted: false, IsMinor: false }
           select FindingText.Describe(found) with { Rank = found.FailsCommand ? FindingRank.Error : FindingRank.Warning },
    ];

    /// <summary>A finding that belongs to no listed test gets a row of its own, so that no report hides it.</summary>
    public static ResultRow[] Of(SuiteReport report)
    {
        IReadOnlyList<RouteCoverage> routes = report.Search?.Coverage ?? [];
        ILookup<(string Assembly, string Test), TestFinding> findings = report.Findings
            .Where(one => !routes.Any(route => one.Routes.Contains(route.Route)))
            .ToLookup(static one => (one.Assembly, one.Test));
        IEnumerable<ResultRow> unlisted = findings
            .ExceptBy(report.Tests.Select(static test => (test.Assembly, test.Test.Name)), static group => group.Key)
            .Select(static group => RowOf(
                new TestTotals(group.Key.Assembly, new TestMethod(group.Key.Assembly, group.Key.Test), default, 0, default), [.. group]));
        ResultRow[] rows =
        [
            .. report.Tests.Select(test => RowOf(test, [.. findings[(test.Assembly, test.Test.Name)]], report.Preemptions)),
            .. unlisted,
            .. routes.Select(route => With(RowOf(route), [.. report.Findings.Where(one => one.Routes.Contains(route.Route))])),
            .. from route in report.Search?.Unselected ?? []
               select new ResultRow(Routes, Routes, $"{route}", default) { Title = $"{route}", SkipReason = "not selected by --route" },
            .. report.Unfinished.Select(static one => new ResultRow(one.Assembly, one.Test.Class, one.Test.Method, default)
            {
                SkipReason = one.IsSlow ? "set aside as slow" : "not reached",
            }),
            .. report.Skipped.Select(static one => new ResultRow(one.Name, one.Name, "all tests", default)
            {
                Title = one.Name,
                SkipReason = one.Reason,
            }),
            .. RunGaps.Sentences(report.Counters).Select(ResultRow.OfGap),
        ];
        return report.Shortcoming is { } reason ? [.. rows, ResultRow.Inconclusive(reason)] : rows;
    }

    /// <summary>The row of a route without its findings. Only a route that is fully checked passes.</summary>
    public static ResultRow RowOf(RouteCoverage route)
    {
        string[] gaps = [.. route.Gaps.Select(RouteText.Describe)];
        string[] generated = route.Generated is [] ? [] : [$"Generated, and not compared in full: {string.Join(", ", route.Generated)}"];
        return new ResultRow(Routes, Routes, $"{route.Route}", TimeSpan.Zero)
        {
            Title = $"{route.Route}",
            SkipReason = route.State switch
            {
                RouteState.NotReached => "not tried: no test that has run has sent it a request",
                RouteState.PartlyChecked => $"partly checked: {string.Join(' ', gaps)}",
                _ => null,
            },
            Notes = string.Join('\n', [Quantity.Count(route.Trials, "trial"), .. route.DescribeScope(), .. gaps, .. generated]),
        };
    }

    private static IEnumerable<string> SummaryOf(SuiteReport report)
    {
        yield return $"{Quantity.Count(report.Tests.Count, "test")} in {Quantity.Time(report.Elapsed)}.";
        if (report.Search is { } tried)
        {
            int complete = tried.Coverage.Count(static route => route.State == RouteState.Checked);
            yield return $"{complete} of {Quantity.Count(tried.Coverage.Count, "route")} fully checked, "
                + $"with {Quantity.Count(tried.Trials, "trial")}.";
        }

        int minor = report.Findings.Count(static one => one is { IsMinor: true, IsAccepted: false });
        int once = report.Tests.Count(static test => test.LacksSeeds || test.IsSetAside);
        (bool Applies, string Text)[] notes =
        [
            (report is { Search: null, CallsDatabase: true }, "No request was checked under faults. Add --faults for that."),
            (report.IsShard || report.IsFiltered, "Only the part that --filter or --shard selects was checked."),
            (report.Remainder is not null, $"Incomplete: the command ended before {report.Remainder}."),
            (once > 0, $"There was no time for further seeds of {Quantity.Count(once, "test")}."),
            (minor > 0, $"Not shown: {Quantity.Count(minor, "minor finding")}, which --junit lists."),
            (report.Findings.Any(static one => one is { IsForbidden: true, IsAccepted: false }), "Errors include what --fail-on names."),
            (report.Findings.Any(static one => one is { IsTolerated: true, IsAccepted: false }),
                "Because of --fail-on witnessed, errors that rest on an assumption count as warnings."),
        ];
        foreach ((_, string text) in notes.Where(static note => note.Applies))
        {
            yield return text;
        }
    }

    private static ResultRow RowOf(TestTotals totals, TestFinding[] findings, int? preemptions = null)
    {
        string reason = SafeText.Of(findings.FirstOrDefault()?.Result.Message ?? $"{totals.Quiet}").Split('\n')[0];
        var row = new ResultRow(totals.Assembly, totals.Test.Class, totals.Test.Method, totals.Elapsed)
        {
            SkipReason = totals.Quiet is TestVerdict.Passed or TestVerdict.Leak || findings.Any(IsFlaky) ? null : reason,
        };
        if (preemptions is { } bound && row.SkipReason is null)
        {
            // Like a route with a gap, a test that has not finished its bound must not look checked.
            string coverage = PreemptionText.Describe(totals.Schedules, bound);
            bool isSettled = totals.Schedules?.Covers(bound) == true || findings.Any(static one => one.FailsCommand);
            row = row with { Notes = coverage, SkipReason = isSettled ? null : coverage };
        }

        return With(row, findings);

        static bool IsFlaky(TestFinding finding) => finding is { Rank: FindingRank.Error, IsAccepted: false };
    }

    // Most readers of JUnit show only one failure of a test case.
    private static ResultRow With(ResultRow row, TestFinding[] findings)
    {
        ILookup<bool, Finding> byFailing = findings.ToLookup(static one => one.FailsCommand, FindingText.Describe);
        row = row with { Notes = $"{row.Notes}\n\n{string.Join("\n\n", byFailing[false])}".Trim() };
        if (byFailing[true].FirstOrDefault() is not { } first)
        {
            return row;
        }

        string details = string.Join("\n\n", byFailing[true]);
        return row with { Failures = [ResultRow.Failure.Of(first) with { Type = first.Rule, Details = details }] };
    }
}
