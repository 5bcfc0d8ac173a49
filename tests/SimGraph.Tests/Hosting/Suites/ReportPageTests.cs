using System.Text.Json;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Viewer.Suites;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using SimGraph.Tests.Simulation;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedRoutes;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class ReportPageTests
{
    private static readonly SuiteOptions Faults = new() { InjectsFaults = true, Seeds = 0 };

    [Fact]
    public void Each_failed_cell_leads_to_the_finding_that_explains_it()
    {
        SuitePage page = ReportPage.Of(new ScriptedRoutes(B, C).ToSuite().Explore(Faults));

        string id = Assert.Single(page.Findings).Id;
        Assert.Equal([B, C, A, "host and background work"], page.Routes.Select(static route => route.Name));
        Assert.All(page.Routes.Take(2), route => Assert.Contains(new("request lost", "error", id), route.Cells));
        Assert.Contains(new("request lost", "passed", null), page.Routes[2].Cells);
        Assert.Contains(new("restart", "passed", null), page.Routes[3].Cells);
    }

    [Fact]
    public void An_error_in_the_route_of_a_package_takes_one_line_and_passes_but_is_on_the_page()
    {
        ScriptedSuite usual = new ScriptedRoutes(A).ToSuite();

        // The user's own routes have the same frames.
        SourceFrame[] stack = [new("Bank.Move", "Bank.cs", 7), new("Api.Post", "Api.cs", 3)];
        ObservedRequest Shared(ObservedRequest one) => one with { Calls = [.. one.Calls.Select(call => call with { Stack = stack })] };
        TestRunResult Run(TestRun run) => usual.Run(run, CancellationToken.None) is var result && result.Report is ObserveReport report
            ? result with { Report = report with { PackageRoutes = [Route.Parse(A)], Requests = [.. report.Requests.Select(Shared)] } }
            : result;

        SuiteReport report = new ScriptedSuite([.. SuiteCampaign.List(usual, CancellationToken.None)], Run).Explore(Faults);

        Assert.False(Assert.Single(report.Findings).FailsCommand);
        Assert.Contains($"In the routes of packages (1 finding): {A}", SuiteView.Summary(report));
        Assert.EndsWith("0 errors, 0 warnings, 1 in packages.", SuiteView.Summary(report)[0], StringComparison.Ordinal);
        Assert.Equal("in a package", Assert.Single(ReportPage.Of(report).Findings).Rank);
    }

    [Fact]
    public void A_failed_trial_without_a_finding_is_no_pass()
    {
        SuitePage page = ReportPage.Of(new ScriptedRoutes(A).ToSuite().Explore(Faults) with { Findings = [] });

        Assert.Contains(new("request lost", "undecided", null), page.Routes[0].Cells);
    }

    [Fact]
    public void The_diagram_leads_from_the_request_through_the_fault_to_the_answer()
    {
        SequenceStep[] steps = [.. ReportPage.Of(new ScriptedRoutes(A).ToSuite().Explore(Faults)).Findings[0].Steps.Take(5)];

        Assert.Equal([A, "UPDATE accounts", "the connection is reset", "UPDATE accounts", "500"], steps.Select(static step => step.Text));
        Assert.Equal([false, false, false, true, false], steps.Select(static step => step.IsLost));

        // The script of the page shows this member as a tooltip.
        JsonElement sent = JsonSerializer.SerializeToElement(steps[1], JsonSerializerOptions.Web);
        Assert.Equal("Bank.Move (Bank.cs:7)\nApi.Post (Api.cs:3)", sent.GetProperty("frames").GetString());
    }

    [Fact]
    public void The_diagram_has_the_arguments_of_a_request_without_long_values()
    {
        RequestFinding found = new ScriptedRoutes(A).ToSuite().Explore(Faults).Findings[0].Request!;

        var diagram = new RequestDiagram(found with { Urls = new($"http://localhost/a?from=1&code={new string('x', 40)}") });

        Assert.Equal("POST /a?from=1&code=…", diagram.Steps()[0].Text);
    }

    [Fact]
    public void The_diagram_names_the_first_unsent_writes_and_counts_the_others()
    {
        RequestFinding found = new ScriptedRoutes(A).ToSuite().Explore(Faults).Findings[0].Request!;
        TrialResult trial = found.Result;
        var write = new ObservedCall("UPDATE accounts", "UPDATE accounts") { Owner = CallOwners.Request, Writes = true };
        TrialResult With(int writes) => trial with { First = trial.First with { Calls = [.. Enumerable.Repeat(write, writes)] } };

        var diagram = new RequestDiagram(found with { Plan = found.Plan with { References = [With(writes: 9)] }, Result = With(1) });
        string[] steps = [.. diagram.Steps().Select(static step => step.Text)];

        Assert.Equal(5, steps.Count("never sent: UPDATE accounts"));
        Assert.Contains("never sent: 3 more", steps);
    }

    [Fact]
    public void A_route_that_fails_an_overlap_on_one_host_does_not_pass_with_a_replica()
    {
        SuiteReport report = new ScriptedRoutes(A).ToSuite().Explore(Faults);
        IEnumerable<string> FaultsShown(string? cause)
        {
            var route = new RouteCoverage(Route.Parse(A))
            {
                Outcomes = [new("overlap", false, cause), new("second replica", false, null)],
            };
            return ReportPage.Of(report with { Search = new() { Coverage = [route] } }).Faults;
        }

        Assert.Equal(["overlap", "second replica"], FaultsShown(cause: null));
        Assert.Equal(["overlap"], FaultsShown(report.Findings[0].Request!.Causes[0]));
    }

    [Fact]
    public void The_summary_names_a_mistake_of_the_command() =>
        Assert.Contains("no such route", SuiteView.Summary(new SuiteReport([], [], TimeSpan.Zero) { Mistake = "no such route" }));

    [Fact]
    public void A_page_replaces_an_earlier_one_but_not_the_report_of_another_tool()
    {
        using var folder = new TemporaryFolder();
        var report = new SuiteReport([], [], TimeSpan.Zero);
        string path = ReportPage.Write(report, folder.Path, "report");
        Assert.Equal(path, ReportPage.Write(report, folder.Path, "report"));

        File.WriteAllText(path, "coverage");

        Assert.Equal(Path.Join(folder.Path, "simgraph-report.html"), ReportPage.Write(report, folder.Path, "report"));
        Assert.StartsWith("none: ", ReportPage.Write(report, path, "report"), StringComparison.Ordinal);
        Assert.Equal("coverage", File.ReadAllText(path));
    }
}
