using SimGraph.Hosting.Driver.Suites;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Viewer;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Soak.TestSuites.Pages;

/// <summary>Writes the page of a whole campaign of tests.</summary>
internal static class ReportPage
{
    /// <summary>The number of findings whose threads it shows. Each costs a run.</summary>
    public const int ThreadsMax = 20;

    /// <summary>The number of errors that it shows beside a passing run.</summary>
    public const int ComparisonsMax = 3;

    /// <summary>Returns the path, or why there is no page. A folder that cannot be written must not hide the findings.</summary>
    public static string Write(SuiteReport report, string folder, string name)
    {
        try
        {
            // Other tools also write their reports to a folder with the name artifacts.
            string path = Path.Join(folder, $"{name}.html");
            bool isForeign = File.Exists(path) && !File.ReadLines(path).Contains(RunPage.Generator);
            path = isForeign ? Path.Join(folder, $"simgraph-{name}.html") : path;
            WholeFile.Write(path, Of(report).ToHtml());
            return path;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return $"none: {exception.Message}";
        }
    }

    public static SuitePage Of(SuiteReport report)
    {
        var ids = new FindingFiles(string.Empty);
        IEnumerable<TestFinding> ranked = report.Findings.GroupBy(static one => one.IsAccepted).SelectMany(SuiteView.WithLeaksMerged)
            .OrderBy(static one => (one.IsAccepted, one.IsMinor, one.Rank));
        (TestFinding Found, PageFinding Shown)[] findings =
            [.. ranked.Select((one, index) => (one, FindingPage.Of(one, ids.Take(one), TestRecording.Of(one), index < ThreadsMax)))];
        PageRoute[] routes = new RouteTable(report.Search ?? new(), findings).Rows();
        string title = FindingText.List([.. report.Tests.Select(static test => test.Assembly).Distinct()]);
        return new SuitePage(title, SuiteView.Summary(report), [.. findings.Select(static one => one.Shown)])
        {
            Faults = [.. routes.SelectMany(static route => route.Cells).Select(static cell => cell.Fault).Distinct()],
            Routes = routes,
        };
    }
}
