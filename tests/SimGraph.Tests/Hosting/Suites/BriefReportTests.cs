using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Soak;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class BriefReportTests
{
    private const string Values = "accounts 1 balance 100 → 70, but accounts 2 balance unchanged; without the fault 100 → 130";

    private static readonly SuiteReport Report =
        new ScriptedRoutes(ScriptedRoutes.A).ToSuite().Explore(new() { InjectsFaults = true, Seeds = 0 });

    [Theory]
    [InlineData(1, 1, 1, 1)]
    [InlineData(3, 3, 3, 0)]
    [InlineData(5, 4, 0, 0)]
    [InlineData(7, 0, 0, 0)]
    public void The_gravest_findings_get_the_room_that_the_screen_has(int findings, int repairs, int stories, int rules)
    {
        string[] lines = LinesOf(findings);
        int Count(string start) => lines.Count(line => line.StartsWith(start, StringComparison.Ordinal));

        Assert.InRange(lines.Length, 1, 40);
        Assert.All(lines, static line => Assert.InRange(line.Length, 0, 120));
        Assert.Equal((findings, findings), (Count($"  {Values}    Api.cs:3"), Count("  reproduce ")));
        Assert.Equal((repairs, stories, rules), (Count("  Repair:"), Count("  FAULT"), Count("  Rule:")));
    }

    [Fact]
    public void The_terminal_counts_the_routes_and_gives_the_first_reasons()
    {
        string[] lines = LinesOf(findings: 1);

        Assert.DoesNotContain(lines, static line => line.Contains("/orders/", StringComparison.Ordinal));
        Assert.Contains("Partly checked (10 routes). Reason 0. Remedy.", lines);
        Assert.Contains("Partly checked for other reasons (30 routes).", lines);
        Assert.Equal(["not reached: GET /0."], lines.Where(GeneratedSuite.IsRefusal));
        Assert.Contains(lines, static line => line.StartsWith("Page: ", StringComparison.Ordinal)
            && line.Contains("further refusals", StringComparison.Ordinal));
    }

    [Fact]
    public void The_card_opens_with_the_same_values() => Assert.Equal(Values, ReportPage.Of(Report).Findings[0].Values);

    private static string[] LinesOf(int findings)
    {
        static RouteCoverage RouteOf(int number) => new(Route.Parse($"PUT /orders/{number}"))
        {
            IsReached = number < 50,
            Gaps = [new(GapKind.NotTried, $"Reason {number % 5}.", "Remedy.")],
        };
        SuiteReport report = Report with
        {
            Findings = [.. Enumerable.Repeat(Report.Findings[0] with { Command = "simgraph repro a.simgraph" }, findings)],
            Search = Report.Search! with { Coverage = [.. Enumerable.Range(0, 100).Select(RouteOf)] },
            RequestNotes = [.. Enumerable.Range(0, 20).Select(static number => $"not reached: GET /{number}.")],
        };
        using var output = new StringWriter { NewLine = "\n" };
        SuiteView.Write(report, Terminal.Of(output, output, isInteractive: false, CancellationToken.None), "report.html", isBrief: true);
        return output.ToString().Split('\n')[..^1];
    }
}
