// The XML writer escapes every text, so a message of a program cannot change the page.

using System.Globalization;
using System.Xml.Linq;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>A report as one page that needs no other file.</summary>
internal static class HtmlReport
{
    private const string Style =
        ":root{color-scheme:light dark}body{font:15px/1.45 system-ui;margin:2em auto;padding:0 1em;max-width:72em}"
        + "table{border-collapse:collapse}"
        + "td,th{padding:.3em .8em;text-align:left;border-bottom:1px solid #8884;vertical-align:top}progress{width:5em;margin-right:.5em}"
        + "pre{white-space:pre-wrap;overflow-wrap:anywhere;background:#8882;padding:.8em}iframe{width:100%;height:90vh;border:0}"
        + "section{border-left:4px solid #999;padding-left:1em}.New{border-color:#c00}.Known{border-color:#e90}.Fixed{border-color:#080}";

    private const string Introduction =
        "Each run tests a part of the system (a scenario) on simulated machines, whose networks, disks and clocks fail on purpose. A run "
        + "fails if the system breaks a rule, for instance by losing data. Virtual time is how long the runs would take on real machines.";

    /// <param name="report">The report.</param>
    /// <param name="path">The path of the page, to which its links are relative.</param>
    public static string Write(SoakReport report, string path)
    {
        string title = $"Simulation tests. {report.Verdict}";
        var body = new XElement(
            "body", Text("h1", title), report.Summary.Select(static line => Text("p", line)), Text("p", Introduction),
            report.Failures.Count > 0 ? Text("h2", "Failures") : null, report.Failures.Select(failure => Failure(failure, report, path)),
            Trend(report.Results.Sessions), Scenarios(report.Totals), Probes(report.Results.ProbesMissed));
        var head = new XElement(
            "head", new XElement("meta", new XAttribute("charset", "utf-8")), Policy(), Text("title", title), Text("style", Style));
        return $"<!DOCTYPE html>\n{new XElement("html", new XAttribute("lang", "en"), head, body)}\n";
    }

    private static XElement Failure(SoakFailure failure, SoakReport report, string path)
    {
        var section = new XElement(
            "section", new XAttribute("class", failure.Status), Text("h3", report.TitleOf(failure)),
            Text("p", SoakReport.HistoryOf(failure)));
        if (failure.Status != FailureStatus.Fixed)
        {
            section.Add(new XElement("pre", report.DetailsOf(failure).Split('\n').SelectMany(line => WithLink(line, path))));
            section.Add(failure.Diagnosis is { Picture.Length: > 0 } ? Picture(failure.Diagnosis.Picture) : null);
        }

        return section;
    }

    private static object[] WithLink(string line, string path)
    {
        if (LocalCommands.PageIn(line) is not { } page)
        {
            return [$"{line}\n"];
        }

        string[] segments = Path.GetRelativePath(Path.GetDirectoryName(Path.GetFullPath(path))!, page).Split(Path.DirectorySeparatorChar);
        var address = new XAttribute("href", string.Join('/', segments.Select(Uri.EscapeDataString)));
        return [line[..^page.Length], new XElement("a", address, page), "\n"];
    }

    // The picture may come from the file of another machine. It inherits the report's policy, which admits only the viewer's script.
    private static XElement Picture(string page) => new(
        "details", Text("summary", "The whole run"),
        Text("p", "This picture has the paths of the machine that drew it. To reproduce the failure, use the command above."),
        new XElement("iframe", new XAttribute("sandbox", "allow-scripts"), new XAttribute("srcdoc", SafeText.Printable(page)), ""));

    private static XElement Policy() => new(
        "meta", new XAttribute("http-equiv", "Content-Security-Policy"),
        new XAttribute("content", $"default-src 'none'; style-src 'unsafe-inline'; script-src {RunPage.ScriptSource}"));

    private static XElement[] Trend(IReadOnlyList<SessionTotals> sessions) => sessions.Count == 0 ? [] :
    [
        Text("h2", "Recent sessions"),
        Text("p", "A probe marks a situation that should be tested, such as a crash during a write. Coverage is the share that occurred."),
        Table(
            ["started (UTC)", "commit", "build", "runs", "virtual time", "coverage", "probes never hit", "failed runs"],
            sessions.Select(session => (object[])
            [
                session.Started.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture), session.Revision, session.Build,
                Bar(session.Runs, sessions.Max(static one => one.Runs), Quantity.Count(session.Runs)),
                Bar(session.VirtualTime.Ticks, sessions.Max(static one => one.VirtualTime.Ticks), Quantity.Time(session.VirtualTime)),
                Bar(session.ProbesHit, session.Probes, $"{session.ProbesHit} of {session.Probes}"), session.Probes - session.ProbesHit,
                Quantity.Count(session.FailedRuns),
            ])),
    ];

    private static XElement[] Scenarios(IEnumerable<ScenarioTotals> totals) =>
    [
        Text("h2", "Runs of this session"),
        Text(
            "p",
            "The profile swarm draws some kinds of faults for each run; brutal has more and worse ones. A run of a test under Coyote is "
                + "one schedule of threads, and a run of a stop property is one plan."),
        Table(
            ["scenario", "profile or test", "runs", "virtual time", "CPU time"],
            totals.Select(static total => (object[])
            [
                total.Scenario, total.Profile, Quantity.Count(total.Runs), Quantity.Time(total.VirtualTime), Quantity.Time(total.CpuTime),
            ])),
    ];

    private static XElement[] Probes(IReadOnlyList<IGrouping<string, string>> missed) => missed.Count == 0 ? [] :
    [
        Text("h2", "Probes never hit in this session"),
        Table(
            ["scenario", "probes"],
            missed.Select(static probes => (object[])[probes.Key, SafeText.Of(string.Join(", ", probes))])),
    ];

    private static object[] Bar(long value, long most, string label) =>
        [new XElement("progress", new XAttribute("value", value), new XAttribute("max", Math.Max(1, most)), ""), label];

    private static XElement Table(string[] heads, IEnumerable<object[]> rows) => new(
        "table", new XElement("tr", heads.Select(static head => Text("th", head))),
        rows.Select(static row => new XElement("tr", row.Select(static cell => new XElement("td", cell)))));

    private static XElement Text(string tag, string text) => new(tag, SafeText.Of(text));
}
