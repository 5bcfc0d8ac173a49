using System.Xml.Linq;
using SimGraph.Hosting.Suites;

namespace SimGraph.Soak.TestSuites;

/// <summary>JUnit XML with a test suite for each assembly, and a test case for each method.</summary>
internal static class JUnitTestReport
{
    public static string Write(SuiteReport report)
    {
        TestOutcome[] tests = TestOutcome.Of(report);
        IEnumerable<XElement> suites = tests.GroupBy(static test => test.Assembly).Select(static assembly => new XElement(
            "testsuite", new XAttribute("name", assembly.Key), Counts([.. assembly]),
            new XAttribute("skipped", assembly.Count(static test => test.IsSkipped)), assembly.Select(TestCase)));
        return new XElement("testsuites", Counts(tests), suites).ToString();
    }

    private static XAttribute[] Counts(TestOutcome[] tests) =>
    [
        new("tests", tests.Length),
        new("failures", tests.Count(static test => test.HasFailed)),
        new("errors", 0),
        Time(tests.Sum(static test => test.Elapsed.TotalSeconds)),
    ];

    // The schema of Jenkins allows three decimals and no exponent.
    private static XAttribute Time(double seconds) => new("time", Math.Round((decimal)seconds, 3));

    private static XElement TestCase(TestOutcome test) => new(
        "testcase", new XAttribute("classname", test.Class), new XAttribute("name", test.Method), Time(test.Elapsed.TotalSeconds),
        test.HasFailed ? new XElement("failure", new XAttribute("message", test.Summary), test.Failures) : null,
        test.IsSkipped ? new XElement("skipped", new XAttribute("message", test.Summary)) : null,
        test.Notes is { Length: > 0 } notes ? new XElement("system-out", notes) : null);
}
