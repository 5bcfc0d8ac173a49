using System.Xml.Linq;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Soak;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using Xunit;

namespace SimGraph.Tests.Soak.TestSuites;

public sealed class RouteStateTests
{
    [Fact]
    public void Only_a_checked_route_passes_and_routes_with_the_same_gap_are_listed_together()
    {
        SuiteReport report = ReportWith(GapKind.NotTried);
        XElement routes = XElement.Parse(JUnitReport.Write(TestOutcome.Of(report))).Elements().Last();

        Assert.Contains(
            "Routes: 1 checked, 2 partly checked, 1 not tried.\nPartly checked (2 routes): POST /b, POST /c\n  Why.\n  How.\n",
            TextOf(report), StringComparison.Ordinal);
        Assert.Equal(
            [null, "partly checked: Why. How.", "partly checked: Why. How.", "not tried: no test that has run has sent it a request"],
            routes.Elements().Select(static route => route.Element("skipped")?.Attribute("message")?.Value));
        Assert.Contains("orders.id", routes.Elements().First().Value, StringComparison.Ordinal);
    }

    [Fact]
    public void The_summary_and_the_page_name_the_finished_pass_unless_a_search_has_given_up()
    {
        SuiteReport report = ReportWith(GapKind.NotTried);
        RouteCoverage[] routes = [.. report.Search!.Coverage];
        routes[1] = routes[1] with { FinishedPass = Pass.Second, Gaps = [RequestGaps.Unfinished] };
        RouteTotals search = report.Search with { Coverage = routes };
        const string Second = "pass 2 of 4, with all single faults and other routes";

        Assert.Equal(
            [$"Finished {Second} (1 route): POST /b", "Finished all passes (1 route): POST /a"],
            RouteText.Lines(report with { Search = search }).Where(static line => line.StartsWith("Finished", StringComparison.Ordinal)));
        Assert.Equal(
            ["checked", $"partly checked: finished {Second}", "partly checked", "not tried"],
            new RouteStates(search, []).Rows().Select(static row => row.State));
    }

    [Theory]
    [InlineData(nameof(GapKind.NotCompared), "incomplete", 0, "1 test")]
    [InlineData(nameof(GapKind.Unreadable), "error", 7, "Inconclusive: the rows of 2 routes")]
    [InlineData(nameof(GapKind.Unfinished), "warning", 0, "Incomplete: ")]
    [InlineData(nameof(GapKind.Unfinished), "incomplete", 7, "Incomplete: ")]
    public void A_gap_decides_the_exit_code_and_the_last_line_even_in_a_shard(string kind, string failOn, int exitCode, string last)
    {
        SuiteReport report = ReportWith(Enum.Parse<GapKind>(kind));
        report = report with { IsShard = true, MustBeComplete = FailOnArgument.Parse(failOn).Incomplete };

        Assert.Equal(exitCode, TestCommand.ExitCodeOf(report));
        Assert.StartsWith(last, TextOf(report).TrimEnd().Split('\n')[^1], StringComparison.Ordinal);
    }

    private static SuiteReport ReportWith(GapKind kind)
    {
        var whole = new RouteCoverage(Route.Parse("POST /a")) { IsReached = true, HasNewRun = true, Trials = 1, Generated = ["orders.id"] };
        RouteCoverage part = whole with { Route = Route.Parse("POST /b"), Gaps = [new(kind, "Why.", "How.")] };
        RouteCoverage[] routes = [whole, part, part with { Route = Route.Parse("POST /c") }, new(Route.Parse("POST /d"))];
        var search = new RouteTotals { Trials = 3, Coverage = routes };
        return TestOutputsTests.Report(TestOutputsTests.Finding("Pays")) with { Findings = [], Search = search };
    }

    private static string TextOf(SuiteReport report)
    {
        using var output = new StringWriter { NewLine = "\n" };
        SuiteView.Write(report, Terminal.Of(output, output, isInteractive: false, CancellationToken.None));
        return output.ToString();
    }
}
