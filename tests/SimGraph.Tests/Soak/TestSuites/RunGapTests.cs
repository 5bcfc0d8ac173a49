using System.Text.Json.Nodes;
using System.Xml.Linq;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Coverage;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using Xunit;

namespace SimGraph.Tests.Soak.TestSuites;

public sealed class RunGapTests
{
    private const string Sentence = "Mocks are not seen. Use another version.";

    private static readonly CoverageGap Gap = new(GapKind.NotTried, "Mocks are not seen.", "Use another version.");

    [Fact]
    public void A_gap_of_two_assemblies_appears_once_in_the_summary_and_on_the_page()
    {
        SuiteReport report = ReportWith(Gap).Plus(ReportWith(Gap));
        string[] summary = SuiteView.Summary(report);

        Assert.EndsWith("0 errors, 0 warnings, 1 gap.", summary[0], StringComparison.Ordinal);
        Assert.Single(summary, $"Not checked: {Sentence}");
        Assert.Contains(Sentence, ReportPage.Of(report).ToHtml(), StringComparison.Ordinal);
    }

    [Fact]
    public void Every_result_file_names_a_gap()
    {
        SearchResults results = TestOutcome.ResultsOf(ReportWith(Gap));

        Assert.All(ResultFormat.All, format => Assert.Contains(Sentence, format.Write(results), StringComparison.Ordinal));
        Assert.Single(XElement.Parse(ResultFormat.JUnit.Write(results)).Descendants("skipped"));
        Assert.True((bool)JsonNode.Parse(ResultFormat.Sarif.Write(results))!["runs"]![0]!["invocations"]![0]!["executionSuccessful"]!);
    }

    [Theory]
    [InlineData(true, "warning", 0)]
    [InlineData(true, "incomplete", 7)]
    [InlineData(false, "incomplete", 0)]
    public void A_gap_fails_only_a_command_that_must_be_complete_even_in_a_shard(bool hasGap, string failOn, int exitCode)
    {
        SuiteReport report = hasGap ? ReportWith(Gap) : ReportWith();
        report = report with { IsShard = true, MustBeComplete = FailOnArgument.Parse(failOn).Incomplete };

        Assert.Equal(exitCode, TestCommand.ExitCodeOf(report));
    }

    [Fact]
    public void A_run_keeps_each_gap_once_and_says_if_it_has_too_many()
    {
        foreach (int number in Enumerable.Range(0, 4 * NotedGaps.GapsMax))
        {
            NotedGaps.Add(Gap with { Reason = $"Gap {number / 2}." });
        }

        CoverageGap[] noted = NotedGaps.EndRun();

        Assert.Equal(NotedGaps.GapsMax, noted.Count(static gap => gap.Remedy == Gap.Remedy));
        Assert.Single(noted, static gap => gap.Reason.Contains("more gaps", StringComparison.Ordinal));
        Assert.DoesNotContain(NotedGaps.EndRun(), static gap => gap.Remedy == Gap.Remedy);
    }

    private static SuiteReport ReportWith(params CoverageGap[] gaps)
    {
        SuiteReport passed = TestOutputsTests.Report(TestOutputsTests.Finding("Pays")) with { Findings = [] };
        return passed with { Counters = RunGaps.Add(passed.Counters, gaps) };
    }
}
