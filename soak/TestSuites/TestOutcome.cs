using SimGraph.Hosting.Suites;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>One test with its findings, as report files show it. XML can hold all of its texts.</summary>
internal sealed class TestOutcome(TestTotals totals, IReadOnlyList<TestFinding> findings)
{
    public string Assembly { get; } = SoakReport.Printable(totals.Assembly);

    public string Class { get; } = SoakReport.Printable(totals.Test.Class);

    public string Method { get; } = SoakReport.Printable(totals.Test.Method);

    public TimeSpan Elapsed => totals.Elapsed;

    public bool HasFailed => findings.Any(Fails);

    /// <summary>Whether the test has not passed its quiet run, and does not count as failed either.</summary>
    public bool IsSkipped => !HasFailed && totals.Quiet is not TestVerdict.Passed and not TestVerdict.Leak;

    /// <summary>The first line of the finding that decides the outcome; empty if there is none.</summary>
    public string Summary =>
        SoakReport.Printable(findings.OrderByDescending(Fails).FirstOrDefault()?.Result.Message ?? string.Empty).Split('\n')[0];

    /// <summary>The findings that make the test fail.</summary>
    public string Failures => Describe(findings.Where(Fails));

    /// <summary>The other findings, such as warnings.</summary>
    public string Notes => Describe(findings.Where(static finding => !Fails(finding)));

    /// <summary>Whether a finding makes the command fail.</summary>
    public static bool Fails(TestFinding finding) => finding is { Rank: FindingRank.Error, IsAccepted: false };

    /// <summary>The name of the test that a finding is about.</summary>
    public static string TestOf(TestFinding finding) => finding.Result.Test ?? (finding.Run.Tests is [.., { } last] ? last.Name : "-");

    /// <summary>A finding that belongs to no listed test gets an outcome of its own, so that no report hides it.</summary>
    public static TestOutcome[] Of(SuiteReport report)
    {
        ILookup<(string Assembly, string Test), TestFinding> findings = report.Findings.ToLookup(static one => (one.Assembly, TestOf(one)));
        IEnumerable<TestOutcome> unlisted = findings
            .ExceptBy(report.Tests.Select(static test => (test.Assembly, test.Test.Name)), static group => group.Key)
            .Select(static group => new TestOutcome(
                new TestTotals(group.Key.Assembly, new TestMethod(group.Key.Assembly, group.Key.Test), default, 0, default), [.. group]));
        return [.. report.Tests.Select(test => new TestOutcome(test, [.. findings[(test.Assembly, test.Test.Name)]])), .. unlisted];
    }

    /// <summary>The failure, its explanation and its story.</summary>
    public static string Describe(TestFinding finding) => SoakReport.Printable(string.Join('\n', FindingText.Lines(finding, int.MaxValue)));

    private static string Describe(IEnumerable<TestFinding> some) => string.Join("\n\n", some.Select(static finding =>
        $"{finding.Rank}{(finding.IsAccepted ? " (accepted)" : null)} in {finding.Failures} of {finding.Runs} runs: {Describe(finding)}"
        + $"\nRepeat it: {SoakReport.Printable(finding.Command)}"
        + (finding.Page is { } page ? $"\nPage: {SoakReport.Printable(page)}" : null)));
}
