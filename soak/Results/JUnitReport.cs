using System.Xml.Linq;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>JUnit XML with a test case for each row.</summary>
internal static class JUnitReport
{
    public static string Write(IReadOnlyList<ResultRow> tests)
    {
        IEnumerable<XElement> suites = tests.GroupBy(static test => test.Suite).Select(static suite => new XElement(
            "testsuite", Text("name", suite.Key), Counts([.. suite]),
            new XAttribute("skipped", suite.Count(static test => test.IsSkipped)), suite.Select(TestCase)));
        return new XElement("testsuites", Counts(tests), suites).ToString();
    }

    private static XAttribute[] Counts(IReadOnlyList<ResultRow> tests) =>
    [
        new("tests", tests.Count),
        new("failures", tests.Count(static test => test.HasFailed)),
        new("errors", 0),
        Time(tests.Sum(static test => test.Elapsed.TotalSeconds)),
    ];

    // The schema of Jenkins allows three decimals and no exponent.
    private static XAttribute Time(double seconds) => new("time", Math.Round((decimal)seconds, 3));

    private static XAttribute Text(string name, string value) => new(name, SafeText.Of(value));

    private static XElement TestCase(ResultRow test) => new(
        "testcase", Text("classname", test.Class), Text("name", test.Name), Time(test.Elapsed.TotalSeconds),
        test.Failures.Select(static failure =>
            new XElement("failure", Text("type", failure.Type), Text("message", failure.Summary), SafeText.Of(failure.Details))),
        test.IsSkipped ? new XElement("skipped", Text("message", test.SkipReason!)) : null,
        test.Notes is { Length: > 0 } notes ? new XElement("system-out", SafeText.Of(notes)) : null);
}
