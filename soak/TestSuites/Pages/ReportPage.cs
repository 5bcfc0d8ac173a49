using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Viewer;
using SimGraph.Simulation.Viewer.Suites;
using SimGraph.Soak.Results;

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
            string path = PathOf(folder, name);
            WholeFile.Write(path, Of(report).ToHtml());
            return path;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return $"none: {exception.Message}";
        }
    }

    /// <summary>Other tools also write their reports to a folder with the name artifacts, and those are kept.</summary>
    public static string PathOf(string folder, string name)
    {
        string path = Path.Join(folder, $"{name}.html");
        bool isForeign;
        try
        {
            isForeign = File.Exists(path) && !File.ReadLines(path).Contains(RunPage.Generator);
        }
        catch (Exception exception) when (OutputFile.IsFailure(exception))
        {
            isForeign = true;
        }

        return isForeign ? Path.Join(folder, $"simgraph-{name}.html") : path;
    }

    /// <summary>A failure of the command takes the place of the totals, which are the page's heading.</summary>
    public static string HtmlOf(SuitePage page, CommandFailure? failure) =>
        (failure is null ? page : page with { Summary = ["Incomplete", $"Inconclusive: {failure.Reason}.", .. page.Summary] }).ToHtml();

    public static SuitePage Of(SuiteReport report)
    {
        var ids = new FindingFiles(string.Empty);
        IEnumerable<TestFinding> ranked = ColumnGroups.Join(report.Findings)
            .GroupBy(static one => one.IsAccepted).SelectMany(SuiteView.WithLeaksMerged)
            .OrderBy(static one => (one.IsAccepted, one.IsMinor, one.Rank));
        (TestFinding Found, PageFinding Shown)[] findings =
            [.. ranked.Select((one, index) => (one, FindingPage.Of(one, ids.Take(one), TestRecording.Of(one), index < ThreadsMax)))];
        PageRoute[] routes =
            new RouteStates(report.Search ?? new(), findings) { ReasonOf = route => RouteText.ReasonOf(route, report) }.Rows();
        string title = FindingText.List([.. report.Tests.Select(static test => test.Assembly).Distinct()]);
        return new SuitePage(title, SuiteView.Summary(report), [.. findings.Select(static one => one.Shown)])
        {
            Faults = [.. routes.SelectMany(static route => route.Cells).Select(static cell => cell.Fault).Distinct()],
            Routes = routes,
            Lists = [.. SuiteView.ListsOf(report)],
        };
    }
}
