using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Regressions;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>The printed tests wrap methods of this class.</summary>
public sealed class TestPrinterTests
{
    private const string Plain = nameof(A_test_is_called_by_a_method_with_its_attributes_and_a_free_name);

    private readonly TestPrinter _printer = new(typeof(TestPrinterTests).Assembly.Location, files: null);
    private readonly SuiteReport _report =
        new ScriptedRoutes(ScriptedRoutes.A).ToSuite().Explore(new() { InjectsFaults = true, Seeds = 0 });

    [Fact]
    public void A_test_is_called_by_a_method_with_its_attributes_and_a_free_name()
    {
        Assert.Equal(
            "[Xunit.Fact] public System.Threading.Tasks.Task Post_accounts_avoids_partial_write() => SimGraph.Regression.Trials.RunAsync("
            + $"\"POST /accounts\", () => {{ {Plain}(); return System.Threading.Tasks.Task.CompletedTask; }}, "
            + "new() { FailOn = [\"partial-write\"] }); " + PrintedTest.Warning,
            Print(_printer, Found(), Own(Plain)).Code!.Replace("global::", string.Empty, StringComparison.Ordinal));
        Assert.Contains("partial_write_2()", Print(_printer, Found(), Own(Plain)).Code, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hunter2", DayOfWeek.Monday, -1.5)]
    public void A_theory_keeps_its_arguments_except_for_secrets(string? password, DayOfWeek day, double @checked)
    {
        string code = Print(_printer, Found(), Own(nameof(A_theory_keeps_its_arguments_except_for_secrets))).Code!
            .Replace("global::", string.Empty, StringComparison.Ordinal);

        string row = FormattableString.Invariant($"[Xunit.InlineData(\"***\", System.DayOfWeek.{day}, {@checked}d)]");
        Assert.StartsWith($"[Xunit.Theory] {row}", code, StringComparison.Ordinal);
        Assert.Matches(@"\(string\? password, System.DayOfWeek day, System.Double @checked\) => .*\(password, day, @checked\)", code);
        Assert.DoesNotContain(password!, code, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_a_temporary_database_is_declared_disposable()
    {
        Assert.Equal((true, false), Mentions(DatabaseLifetime.Temporary));
        Assert.Equal((false, true), Mentions(DatabaseLifetime.Unknown));
        Assert.Equal((false, false), Mentions(DatabaseLifetime.InMemory));

        (bool InCode, bool InInstructions) Mentions(DatabaseLifetime lifetime)
        {
            PrintedTest test = Print(_printer, Found(lifetime), Own(Plain));
            return (HasOption(test.Code!), test.Instructions.Any(HasOption));
        }

        static bool HasOption(string text) => text.Contains("DisposableDatabase = true", StringComparison.Ordinal);
    }

    [Fact]
    public void Earlier_tests_are_called_or_named()
    {
        PrintedTest test =
            Print(_printer, Found(), new("Shop.Users", "Registers"), Own(nameof(Earlier_tests_are_called_or_named)), Own(Plain));

        Assert.Contains($"{{ {nameof(Earlier_tests_are_called_or_named)}(); {Plain}(); ", test.Code, StringComparison.Ordinal);
        Assert.Contains("Begin its delegate by creating the rows that Shop.Users.Registers leaves.", test.Instructions);
    }

    [Fact]
    public void A_generated_file_is_played_with_its_setup_and_its_route_survives_the_hiding_of_secrets()
    {
        var printer = new TestPrinter("/app/Shop.dll", new HttpSuite { Environment = "dev", WithheldSettings = ["Jwt:Key"] });
        RequestFinding found = Found(DatabaseLifetime.Temporary);
        found = found with { Plan = found.Plan with { Route = Route.Parse(@"PUT /{token:regex(\d"")}") } };

        PrintedTest test = Print(printer, found, new TestMethod("generated", "put.2"));

        string source = SafeText.Of(RegressionText.SourceOf(_report.Findings[0] with { Regression = test, RequestFile = "a/put.2.http" }));
        Assert.Contains("// Copy a/put.2.http into", source, StringComparison.Ordinal);
        Assert.EndsWith(
            """HttpTrials.RunAsync("PUT /{token\u003Aregex(\\d\")}", "Shop", "put.2.http", new() { FailOn = ["partial-write"] }, """
            + """setup: new() { HttpEnvironment = "dev", Settings = { ["Jwt:Key"] = null } }); """ + PrintedTest.Warning,
            source, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_a_trial_with_the_same_cause_stands_in_for_one_that_needs_the_simulator()
    {
        RequestFinding supported = Found();
        var shown = new TestRunResult { Finding = supported with { Result = supported.Result with { Trial = new(new CrashTrial()) } } };
        PrintedTest Beside(RequestFinding other) => _printer.Print(new([Own(Plain)], 0), shown, [new([Own(Plain).Name], other)])!;

        Assert.NotNull(Beside(supported).Code);
        Assert.Matches("crash", Beside(supported with { Verdict = supported.Verdict with { Cause = "another" } }).Obstacle);
        Assert.Equal(2, _report.Findings[0].OtherTrials.Count);
    }

    [Fact]
    public void A_finding_under_the_stand_in_gets_a_test_on_SQLite_or_the_reason_why_not()
    {
        var ofFiles = new TestPrinter("/app/Shop.dll", new HttpSuite());
        RequestFinding found = Found();
        RequestOutcome first = found.Result.First;
        PrintedTest Under(TestPrinter printer, RequestFinding finding) => printer.Print(
            new([new("generated", "post")], 0), new TestRunResult { Finding = finding, Substitution = new("Shop.dll", []) }, [])!;
        RequestOutcome retried = first with { Calls = [.. first.Calls, first.Calls[^1] with { Fault = null }] };

        Assert.Contains("setup: new() { UseSqlite = true }", Under(ofFiles, found).Code, StringComparison.Ordinal);
        Assert.Matches("is repeated", Under(ofFiles, found with { Result = found.Result with { First = retried } }).Obstacle);
        Assert.Matches("only a warning", Under(ofFiles, found with { Verdict = found.Verdict with { IsError = false } }).Obstacle);
        Assert.Matches("selects SQL Server itself", Under(_printer, found).Obstacle);
    }

    [Fact]
    public void The_page_says_why_a_finding_has_no_test() =>
        Assert.Matches("no test for this finding, because .* Dapper", Assert.Single(ReportPage.Of(_report).Findings[0].TestObstacles));

    private static TestMethod Own(string method) => new(typeof(TestPrinterTests).FullName!, method);

    private static PrintedTest Print(TestPrinter printer, RequestFinding found, params TestMethod[] tests) =>
        printer.Print(new TestRun(tests, TestRun.QuietSeed), new TestRunResult { Finding = found }, [])!;

    private RequestFinding Found(DatabaseLifetime lifetime = DatabaseLifetime.InMemory)
    {
        RequestFinding found = _report.Findings[0].Request!;
        return found with { Plan = found.Plan with { References = [.. found.Plan.References.Select(Edit)] }, Result = Edit(found.Result) };

        TrialResult Edit(TrialResult result) => result with { First = OfEfCore(result.First) };

        RequestOutcome OfEfCore(RequestOutcome outcome) =>
            outcome with { Calls = [.. outcome.Calls.Select(call => call with { IsOfEfCore = true, Lifetime = lifetime })] };
    }
}
