using System.Xml.Linq;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>JUnit XML with a test case for each scenario and profile, and one for the validity of the session.</summary>
internal static class JUnitReport
{
    public static string Write(SoakReport report)
    {
        XElement[] cases =
        [
            .. report.Totals.Select(total => TestCase(
                total.Scenario, total.Profile, total.CpuTime,
                report.Reasons.Where(failure => failure.Scenario == total.Scenario && failure.Profile == total.Profile)
                    .Select(failure => Failure(failure.Name, SoakReport.TitleOf(failure), report.DetailsOf(failure))))),
            TestCase(
                "session", "valid", TimeSpan.Zero,
                report.Shortcoming is { } reason ? [Failure("session", reason, string.Join('\n', report.Summary))] : []),
        ];
        var suite = new XElement(
            "testsuite", new XAttribute("name", "simulation"), new XAttribute("tests", cases.Length),
            new XAttribute("failures", cases.Count(static one => one.HasElements)), cases);
        return new XElement("testsuites", suite).ToString();
    }

    private static XElement TestCase(string group, string name, TimeSpan time, IEnumerable<XElement> failures) => new(
        "testcase", new XAttribute("classname", group), new XAttribute("name", name), new XAttribute("time", time.TotalSeconds), failures);

    private static XElement Failure(string type, string message, string details) => new(
        "failure", new XAttribute("type", SoakReport.Printable(type)), new XAttribute("message", SoakReport.Printable(message)),
        SoakReport.Printable(details));
}
