using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.TestSuites;

/// <summary>Translates tests, routes and their findings for result files.</summary>
internal static class TestOutcome
{
    private const string Routes = "routes";

    /// <summary>A finding that belongs to no listed test gets a row of its own, so that no report hides it.</summary>
    public static ResultRow[] Of(SuiteReport report)
    {
        IReadOnlyList<RouteCoverage> routes = report.Sweep?.Coverage ?? [];
        ILookup<(string Assembly, string Test), TestFinding> findings = report.Findings
            .Where(one => !routes.Any(route => one.Routes.Contains(route.Route)))
            .ToLookup(static one => (one.Assembly, one.Test));
        IEnumerable<ResultRow> unlisted = findings
            .ExceptBy(report.Tests.Select(static test => (test.Assembly, test.Test.Name)), static group => group.Key)
            .Select(static group => RowOf(
                new TestTotals(group.Key.Assembly, new TestMethod(group.Key.Assembly, group.Key.Test), default, 0, default), [.. group]));
        ResultRow[] rows =
        [
            .. report.Tests.Select(test => RowOf(test, [.. findings[(test.Assembly, test.Test.Name)]])),
            .. unlisted,
            .. routes.Select(route => With(RowOf(route), [.. report.Findings.Where(one => one.Routes.Contains(route.Route))])),
            .. from route in report.Sweep?.Unselected ?? []
               select new ResultRow(Routes, Routes, route, default) { SkipReason = "not selected by --route" },
            .. report.Unfinished.Select(static one => new ResultRow(one.Assembly, one.Test.Class, one.Test.Method, default)
            {
                SkipReason = one.IsSlow ? "set aside as slow" : "not reached",
            }),
            .. report.Skipped.Select(static one => new ResultRow(one.Name, one.Name, "all tests", default) { SkipReason = one.Reason }),
        ];
        var campaign = new ResultRow(Finding.Simulation, "campaign", "conclusive", TimeSpan.Zero);
        return report.Shortcoming is { } reason ? [.. rows, campaign with { Failures = [new("inconclusive", reason, reason)] }] : rows;
    }

    /// <summary>The row of a route without its findings. Only a route that is fully checked passes.</summary>
    public static ResultRow RowOf(RouteCoverage route)
    {
        string[] gaps = [.. route.Gaps.Select(SweepText.Describe)];
        string[] generated = route.Generated is [] ? [] : [$"Generated, and not compared in full: {string.Join(", ", route.Generated)}"];
        return new ResultRow(Routes, Routes, route.Route, TimeSpan.Zero)
        {
            SkipReason = route.State switch
            {
                RouteState.NotReached => "not reached: no test has sent it a request",
                RouteState.PartlyChecked => $"partly checked: {string.Join(' ', gaps)}",
                _ => null,
            },
            Notes = string.Join('\n', [Quantity.Count(route.Trials, "trial"), .. gaps, .. generated]),
        };
    }

    private static ResultRow RowOf(TestTotals totals, TestFinding[] findings)
    {
        string reason = SafeText.Of(findings.FirstOrDefault()?.Result.Message ?? $"{totals.Quiet}").Split('\n')[0];
        var row = new ResultRow(totals.Assembly, totals.Test.Class, totals.Test.Method, totals.Elapsed)
        {
            SkipReason = totals.Quiet is TestVerdict.Passed or TestVerdict.Leak ? null : reason,
        };
        return With(row, findings);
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
