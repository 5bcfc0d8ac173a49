using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Soak;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>Two scripted tests each read a balance, and then send a transfer that updates two accounts.</summary>
public sealed class RequestSearchTests
{
    private static readonly Route Transfer = Route.Parse("POST /transfers");

    private static readonly SuiteOptions Default = new() { InjectsFaults = true, OnlyTrials = true, Time = TimeSpan.FromMilliseconds(1) };
    private static readonly ObservedCall Read = Call("SELECT * FROM accounts");
    private static readonly ObservedCall Update = Call("UPDATE accounts") with { Writes = true };
    private static readonly RequestOutcome Whole = new(200) { Calls = [Read, Update, Update], Rows = [Row("1", "70"), Row("2", "130")] };
    internal static readonly RequestOutcome Half = new(500) { Calls = [Update, Lost(Update)], Rows = [Row("1", "70")] };
    internal static readonly RequestOutcome Nothing = Half with { Rows = [] };

    [Fact]
    public void Each_distinct_request_is_screened_twice_and_each_cause_confirmed_once_whatever_the_time()
    {
        ScriptedSuite suite = Suite(Half, Half);

        SuiteReport report = suite.Explore(Default);

        Assert.Equal(
            [(null, false), (null, false), (1, false), (1, true), (0, false), (1, false), (0, false)],
            suite.Runs.Select(static run => (run.Target?.Target, run.Job is ConfirmJob)));
        Assert.Matches(
            @"(?s)error: POST /transfers leaves a partial write.*FAULT.*UPDATE accounts \(never arrives\) +Bank.cs:7\n.*Repair: .*"
            + @"of 2 of 3 routes: 4 trials in 5 runs.\n.*No test reaches \(1 route\): GET /health\n.*1 error, 0 warnings",
            TextOf(report));
        Assert.Contains($"{Transfer}", Assert.Single(TestOutcome.Of(report), static row => row.HasFailed).Failures[0].Summary);
    }

    [Fact]
    public void Neither_an_unconfirmed_error_nor_a_failed_test_is_a_finding() =>
        Assert.Empty(Suite(Half, Nothing, fails: static _ => true).Explore(Default).Findings);

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void An_assertion_after_an_ignored_fault_counts_only_if_it_holds_without_the_fault(bool failsAnyway, int findings)
    {
        RequestOutcome ignored = Whole with { Calls = [Lost(Read), Update, Update] };
        ScriptedSuite suite = Suite(ignored, ignored, trial => failsAnyway || trial.Kind != Reference.Once);
        Assert.Equal(findings, suite.Explore(Default).Findings.Count);
    }

    [Fact]
    public void A_collection_race_that_ends_a_trial_is_a_finding()
    {
        ScriptedSuite usual = Suite(Half, Half);
        var suite = new ScriptedSuite([Test("Bank.Pays")], run => run.Confirmation is null ? usual.Run(run, default)
            : RequestResults.Judge(run, Failed(run.Tests[0]) with { Verdict = TestVerdict.CollectionRace }));

        Assert.Equal([Transfer], Assert.Single(suite.Explore(Default).Findings).Routes);
    }

    [Fact]
    public void A_request_that_needs_earlier_tests_is_swept_after_them()
    {
        TestMethod[] tests = [Test("Bank.A"), Test("Bank.B"), Test("Bank.C")];
        ScriptedSuite usual = Suite(Half, Half);
        var suite = new ScriptedSuite(tests, run => run.Tests is [_, .., var last] && last == tests[^1]
            ? usual.Run(run with { Tests = [last] }, default) with { PassedOnSharedServers = [.. run.Tests.Select(static one => one.Name)] }
            : Passed with { PassedOnSharedServers = [run.Tests[0].Name] });

        Assert.Equal(tests[1..], Assert.Single(suite.Explore(Default).Findings).Run.Tests);
    }

    [Fact]
    public void With_a_time_limit_the_sweep_comes_before_seeds_and_names_what_it_has_left()
    {
        SuiteReport report = Suite(Half, Half).Explore(new SuiteOptions { InjectsFaults = true, Time = TimeSpan.FromMilliseconds(40) });

        Assert.Single(report.Findings);
        Assert.Matches(@"(?s)0 checked.*Finished pass 1 of 4[^\n]*: POST /transfers\n.*GET /balance, POST /transfers", TextOf(report));
        Assert.All(report.Tests, static test => Assert.Equal(1, test.Runs));
    }

    [Theory]
    [InlineData("route POST /transfers", true)]
    [InlineData("table accounts", true)]
    [InlineData("Shop.Tests\t-\terror\tRequest partial POST /transfers", true)]
    [InlineData("route GET /balance", false)]
    [InlineData("table orders", false)]
    public void One_line_of_the_baseline_accepts_a_table_or_a_route(string line, bool accepts)
    {
        var baseline = Baseline.Parse($"# SimGraph baseline 1\n{line}\n", "baseline.txt");
        SuiteReport report = Suite(Half, Half).Explore(Default with { AcceptedTables = baseline.Tables });

        Assert.Equal(accepts, report.Findings.Select(FindingText.Describe).All(baseline.Accepts));
        Assert.EndsWith($"\n{line}\n", baseline.ToText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Faults_are_suggested_for_a_database_and_are_inconclusive_without_a_request(bool callsDatabase)
    {
        var suite = new ScriptedSuite([Test("Bank.Adds")], _ => new() { CallsDatabase = callsDatabase });
        Assert.Equal(callsDatabase, TextOf(suite.Explore(new() { Seeds = 1 })).Contains("Add --faults", StringComparison.Ordinal));
        Assert.Equal(7, TestCommand.ExitCodeOf(suite.Explore(Default)));
    }

    private static ObservedCall Call(string text) =>
        new(text, text) { Owner = CallOwners.Request, Server = "db", Stack = [new("Bank.Move", "Bank.cs", 7)] };

    private static ObservedCall Lost(ObservedCall call) => call with { Fault = MachineFaultKind.RequestLost };

    private static RowChange Row(string key, string balance) =>
        new("accounts", key) { Kind = RowChangeKind.Updated, Columns = [new("balance", "100", balance)] };

    internal static string TextOf(SuiteReport report)
    {
        using var output = new StringWriter { NewLine = "\n" };
        SuiteView.Write(report, Terminal.Of(output, output, isInteractive: false, CancellationToken.None));
        return output.ToString();
    }

    internal static ScriptedSuite Suite(RequestOutcome screened, RequestOutcome confirmed, Predicate<RequestTrial>? fails = null) =>
        new([Test("Bank.Pays"), Test("Bank.Refunds")], run => RequestResults.Judge(run, run.Job switch
        {
            ConfirmJob { Trial: var trial } => (fails?.Invoke(trial) == true ? Failed(run.Tests[0]) : Passed) with
            {
                Report = new ConfirmReport(new(trial, confirmed) { IsInjected = true }) { IsJudgedByTest = true },
            },
            ScreenJob job => Passed with { Report = Screening(job.Plan.Route == Transfer ? screened : Nothing) },
            _ => Passed with { Report = Listing(run.Tests[0]) },
        }));

    private static ScreenReport Screening(RequestOutcome outcome) => new()
    {
        References = [new(new(Reference.Once), Whole), new(new(Reference.Once), Whole)],
        Trials =
        [
            new(new(MachineFaultKind.RequestLost) { Call = Update.Name }, outcome) { IsInjected = true },
            new(new(MachineFaultKind.TransientError) { Call = Update.Name }, outcome) { IsInjected = true },
        ],
    };

    private static ObserveReport Listing(TestMethod test) => new()
    {
        Routes = [Route.Parse("GET /balance"), Route.Parse("GET /health"), Transfer],
        Requests =
        [
            new(0, Route.Parse("GET /balance")) { Test = test.Name, Status = 200, Calls = [Read] },
            new(1, Transfer) { Test = test.Name, Status = 200, Calls = Whole.Calls },
        ],
    };
}
