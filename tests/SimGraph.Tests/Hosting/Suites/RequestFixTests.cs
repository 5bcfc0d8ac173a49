using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Fixes;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Simulation.Reports;
using SimGraph.Soak;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.RequestSearchTests;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>Checks the partial write of <see cref="RequestSearchTests"/> against other builds.</summary>
public sealed class RequestFixTests
{
    private static readonly RequestOutcome Partial = RequestSearchTests.Half;

    private static readonly SuiteOptions Search = new() { InjectsFaults = true, Seeds = 0 };

    private static readonly TestFinding Found = Suite(Partial, Partial).Explore(Search).Findings[0];

    private static readonly KnownFailure Known = new(Found.Result.Signature, [Found.Test], Found.Context!) { IsSwept = true };

    [Fact]
    public void Only_a_repair_is_fixed_also_if_older_state_lacks_the_context()
    {
        KnownFailure[] both = [Known, Known with { Context = new() }];
        Assert.All(
            both, static known => Assert.Equal((FixState.StillFails, FixState.Fixed), (Check(known, Partial), Check(known, Nothing))));
    }

    [Fact]
    public void Another_error_of_the_route_counts_unless_it_is_another_defect()
    {
        static FixState Beside(FindingContext context) => Check(Known with { Name = "lost POST /transfers", Context = context }, Partial);
        static FindingContext Earlier(int trials) => Known.Context with { Others = new Dictionary<string, int> { [Found.Key] = trials } };

        Assert.Equal(FixState.StillFails, Beside(Known.Context));
        Assert.Equal(FixState.CannotTell, Beside(Known.Context with { Others = null }));
        Assert.Equal(FixState.CannotTell, Beside(Earlier(Found.Failures - 1)));
        Assert.Equal(FixState.Fixed, Beside(Earlier(Found.Failures)));
        Assert.Equal(FixState.Fixed, Beside(Known.Context with { IsOverlap = true }));
    }

    [Theory]
    [InlineData("partial POST /transfers", "POST /transfers", "The recorded finding is still there.\n\nerror: ")]
    [InlineData("lost POST /transfers", "POST /transfers", "The search has not shown the recorded finding again, but it may remain.")]
    [InlineData("lost POST /transfers", "GET /health", "The search has not shown the recorded finding again, but it may remain.\n\nNew ")]
    public void The_answer_begins_with_the_recorded_finding_and_a_new_error_keeps_the_exit_code(string name, string route, string start)
    {
        KnownFailure known = Known with { Name = name, Context = Known.Context with { Routes = [.. Found.Routes, Route.Parse(route)] } };
        using var output = new StringWriter { NewLine = "\n" };
        bool hasProgress = false;

        FixAnswer answer = new TestFixCheck(known, Suite(Partial, Partial), new SuiteOptions()) { Progress = _ => hasProgress = true }
            .Run(CancellationToken.None);
        FixView.Write(known, answer, (answer.OfKnown ?? answer).State, Terminal.Of(output, output, false, CancellationToken.None));

        Assert.StartsWith($"\n{start}", output.ToString(), StringComparison.Ordinal);
        Assert.Equal((2, true), (answer.ExitCode, hasProgress));
    }

    [Fact]
    public void Only_an_error_with_a_further_route_cannot_be_the_recorded_damage()
    {
        Assert.False(Known.NeedsFurtherRoute(Found));
        Assert.True((Known with { Context = new() { Routes = [Route.Parse("POST /refunds")] } }).NeedsFurtherRoute(Found));
    }

    [Fact]
    public void A_route_that_is_gone_or_less_checked_than_before_is_not_fixed()
    {
        static JobReport WithGap(JobReport report) => report with { Gaps = [new(GapKind.NotTried, "TLS.", "Turn it off.")] };

        Assert.Equal(FixState.CannotTell, Check(Known, Nothing, static report => new ObserveReport()));
        Assert.Equal(FixState.CannotTell, Check(Known, Nothing, WithGap));
        Assert.Equal(FixState.Fixed, Check(Known with { Context = Known.Context with { Gaps = ["TLS."] } }, Nothing, WithGap));
    }

    [Theory]
    [InlineData("Bank.Refunds")]
    [InlineData("Bank.Renamed")]
    public void A_repair_of_one_of_two_distinct_requests_still_fails(string second)
    {
        TestFinding found = Assert.Single(TwoBranches("Bank.Refunds", Partial, Partial).Explore(Search).Findings);
        KnownFailure known = Known with { Tests = [found.Test], Context = found.Context! };
        FixState With(RequestOutcome ofSecond) =>
            new TestFixCheck(known, TwoBranches(second, Nothing, ofSecond), new SuiteOptions()).Run(CancellationToken.None).State;

        Assert.Equal((FixState.StillFails, FixState.Fixed), (With(Partial), With(Nothing)));
    }

    [Fact]
    public void A_finding_names_the_rules_of_all_its_requests()
    {
        ScriptedSuite usual = TwoBranches("Bank.Refunds", Partial, Partial);
        var suite = new ScriptedSuite([.. Found.Run.Tests, ScriptedSuite.Test("Bank.Refunds")], run =>
        {
            TestRunResult result = usual.Run(run, CancellationToken.None);
            return result is { Test: "Bank.Refunds", Finding: { } found }
                ? result with { Finding = found with { Verdict = found.Verdict with { Rule = new LostUpdate() } } } : result;
        });

        Assert.Equal(["lost-update"], FindingText.Describe(Assert.Single(suite.Explore(Search).Findings)).OtherRules);
    }

    [Fact]
    public void Two_bugs_of_one_route_are_two_findings_that_one_line_of_a_baseline_accepts()
    {
        ScriptedSuite usual = TwoBranches("Bank.Refunds", Partial, Partial);
        var suite = new ScriptedSuite([.. Found.Run.Tests, ScriptedSuite.Test("Bank.Refunds")], run =>
        {
            TestRunResult result = usual.Run(run, CancellationToken.None);
            return result is { Test: "Bank.Refunds", Finding: { } found } ? result with
            {
                Finding = found with { Verdict = found.Verdict with { Rule = new LostUpdate(), Columns = [], Tables = ["stock"] } },
            }
            : result;
        });

        SuiteReport report = suite.Explore(Search);
        var baseline = Baseline.Parse(string.Empty, "known.txt");
        baseline.Add([FindingText.Describe(report.Findings[0])]);

        Assert.Equal(2, TestOutcome.ResultsOf(report).Findings.Count);
        Assert.All(report.Findings, found => Assert.True(baseline.Accepts(FindingText.Describe(found))));
    }

    [Theory]
    [InlineData("Worker", true)]
    [InlineData("OutboxWorker", false)]
    public void The_stop_of_a_test_replaces_the_finding_of_a_restart_only_for_the_same_class(string stopped, bool replaces)
    {
        RequestFinding request = Found.Request!;
        request = request with
        {
            Verdict = request.Verdict with { Rule = new UncleanStop() },
            Result = request.Result with { Stop = new(OwnerKind.Host, "Host.StopAsync") { Active = new("Job") { Class = "Worker" } } },
        };
        var stop = new StopVerdict($"{stopped}.Run does not end after Host.StopAsync", "Host.StopAsync", true) { Classes = [stopped] };
        TestFinding ofTest = Found with { Result = new() { Verdict = TestVerdict.Leak, Stop = stop } };

        Assert.Equal(replaces, ofTest.ShowsStopOf(Found with { Result = Found.Result with { Finding = request } }));
    }

    [Fact]
    public void Every_route_that_has_shown_it_must_be_tried_again()
    {
        RequestFinding request = Found.Request! with { Routes = [.. Found.Routes, Route.Parse("GET /health")] };
        TestFinding shared = (Found with { Result = Found.Result with { Finding = request } }).Among([], [], static _ => []);
        Assert.Equal(FixState.CannotTell, Check(Known with { Context = shared.Context! }, Nothing));
    }

    [Fact]
    public void A_defect_of_background_work_is_known_at_every_route()
    {
        ConfirmJob job = Found.Run.Confirmation!;
        TestFinding background = Found with
        {
            Run = Found.Run with { Job = job with { Trial = job.Trial with { IsBackground = true } } },
            Result = Found.Result with { Signature = "host-stops", Finding = Found.Request! with { Routes = [Route.Parse("GET /a")] } },
        };

        Assert.Equal([background.Key], Found.Among([background], [], static _ => []).Context!.Others!.Keys);
    }

    [Fact]
    public void Older_state_without_a_route_leaves_the_answer_to_clean_runs()
    {
        KnownFailure old = Known with { Name = "exception at Bank.Pay", Context = new() };
        Assert.True(new TestFixCheck(old, Suite(Nothing, Nothing), new SuiteOptions()).Run(CancellationToken.None).NeedsMoreRuns);
    }

    [Fact]
    public void A_soak_session_lists_the_warnings_of_requests()
    {
        var report = new SuiteReport([], [Found, Found with { Rank = FindingRank.Warning }], TimeSpan.Zero);
        Assert.Matches("Warning: POST /transfers .*partial-write", Assert.Single(SessionWarnings.Of(report)).Key);
    }

    [Fact]
    public void Without_a_recording_the_command_sweeps_the_test() =>
        Assert.EndsWith("--filter Bank.Pays --faults", ReproduceCommand.ForTests("Bank.csproj", Found.Run), StringComparison.Ordinal);

    // The second test takes another branch of the route, with another statement.
    private static ScriptedSuite TwoBranches(string second, RequestOutcome ofFirst, RequestOutcome ofSecond) =>
        new([.. Found.Run.Tests, ScriptedSuite.Test(second)], run =>
        {
            if (run.Tests[0].Name != second)
            {
                return Suite(ofFirst, ofFirst).Run(run, CancellationToken.None);
            }

            TestRunResult result = Suite(ofSecond, ofSecond).Run(run, CancellationToken.None);
            ObservedCall[] calls = [new("UPDATE refunds", "UPDATE refunds")];
            return result.Report is ObserveReport report
                ? result with { Report = report with { Requests = [.. report.Requests.Select(one => one with { Calls = calls })] } }
                : result;
        });

    private static FixState Check(KnownFailure known, RequestOutcome underFault, Func<JobReport, JobReport>? edit = null)
    {
        ScriptedSuite usual = Suite(underFault, underFault);
        var suite = new ScriptedSuite([.. Found.Run.Tests], run =>
        {
            TestRunResult result = usual.Run(run, CancellationToken.None);
            return edit is null ? result : result with { Report = edit(result.Report!) };
        });
        return new TestFixCheck(known, suite, new SuiteOptions()).Run(CancellationToken.None).State;
    }
}
