using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.TestSuites;

/// <summary>Translates tests and their findings for result files and baselines.</summary>
internal static class TestOutcome
{
    /// <summary>Whether a finding makes the command fail.</summary>
    public static bool Fails(TestFinding finding) => finding.FailsCommand;

    /// <summary>The name of the test that a finding is about.</summary>
    public static string TestOf(TestFinding finding) => finding.Result.Test ?? (finding.Run.Tests is [.., { } last] ? last.Name : "-");

    public static Baseline.Entry EntryOf(TestFinding finding) => finding.Result.Verdict switch
    {
        TestVerdict.DataRace => Baseline.Entry.OfRace(finding.Assembly, finding.Result.Signature),

        // Many tests send the same request, and filters and shards decide which of them shows the finding.
        TestVerdict.Request => new(finding.Assembly, "-", finding.Rank, $"Request {finding.Result.Signature}") { Routes = finding.Routes },
        var verdict => new(finding.Assembly, TestOf(finding), finding.Rank, $"{verdict} {finding.Result.Signature}"),
    };

    /// <summary>A finding that belongs to no listed test gets a row of its own, so that no report hides it.</summary>
    public static ResultRow[] Of(SuiteReport report)
    {
        ILookup<(string Assembly, string Test), TestFinding> findings = report.Findings.ToLookup(static one => (one.Assembly, TestOf(one)));
        IEnumerable<ResultRow> unlisted = findings
            .ExceptBy(report.Tests.Select(static test => (test.Assembly, test.Test.Name)), static group => group.Key)
            .Select(static group => RowOf(
                new TestTotals(group.Key.Assembly, new TestMethod(group.Key.Assembly, group.Key.Test), default, 0, default), [.. group]));
        ResultRow[] rows =
        [
            .. report.Tests.Select(test => RowOf(test, [.. findings[(test.Assembly, test.Test.Name)]])),
            .. unlisted,
            .. report.Unfinished.Select(static one => new ResultRow(one.Assembly, one.Test.Class, one.Test.Method, default)
            {
                SkipReason = one.IsSlow ? "set aside as slow" : "not reached",
            }),
            .. report.Skipped.Select(static one => new ResultRow(one.Name, one.Name, "all tests", default) { SkipReason = one.Reason }),
        ];
        var campaign = new ResultRow(ResultRow.Simulation, "campaign", "conclusive", TimeSpan.Zero);
        return report.Shortcoming is { } reason ? [.. rows, campaign with { Failures = [new("inconclusive", reason, reason)] }] : rows;
    }

    /// <summary>The failure, its explanation and its story.</summary>
    public static string Describe(TestFinding finding) => SafeText.Of(
        string.Join('\n', FindingText.Lines(finding, int.MaxValue).Prepend(finding.Result.RequestVerdict?.Title).OfType<string>()));

    private static ResultRow RowOf(TestTotals totals, TestFinding[] findings)
    {
        TestRunResult? decisive = findings.OrderByDescending(Fails).FirstOrDefault()?.Result;
        string summary = SafeText.Of(decisive?.Message ?? $"{totals.Quiet}").Split('\n')[0];
        return new ResultRow(totals.Assembly, totals.Test.Class, totals.Test.Method, totals.Elapsed)
        {
            Failures = findings.Any(Fails) ? [new($"{decisive!.Verdict}", summary, Describe(findings.Where(Fails)))] : [],
            SkipReason = totals.Quiet is TestVerdict.Passed or TestVerdict.Leak ? null : summary,
            Notes = Describe(findings.Where(static finding => !Fails(finding))),
        };
    }

    private static string Describe(IEnumerable<TestFinding> some) => string.Join("\n\n", some.Select(static finding =>
        $"{finding.Rank}{(finding.IsAccepted ? " (accepted)" : null)} in {finding.Failures} of {finding.Runs} "
        + $"{(finding.Result.Verdict == TestVerdict.Request ? "trials" : "runs")}: {Describe(finding)}"
        + $"\nRepeat it: {finding.Command}"
        + (finding.Recording is { } recording ? $"\nRecording: {recording}" : null)
        + (finding.Page is { } page ? $"\nPage: {page}" : null)));
}
