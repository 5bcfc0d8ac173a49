using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class WitnessedGateTests
{
    private static readonly SuiteOptions Search = new() { InjectsFaults = true, OnlyTrials = true, Seeds = 0 };
    private static readonly RequestOutcome Swallowed = RequestSearchTests.Half with { Status = 200 };

    [Theory]
    [InlineData(nameof(TestVerdict.Failed), "witnessed", 2)]
    [InlineData(nameof(TestVerdict.Hung), "witnessed", 2)]
    [InlineData(nameof(TestVerdict.UnobservedException), "witnessed", 0)]
    [InlineData(nameof(TestVerdict.UnobservedException), "error,witnessed", 2)]
    [InlineData(nameof(TestVerdict.UnobservedException), "witnessed,warning", 2)]
    [InlineData(nameof(TestVerdict.CollectionRace), "witnessed", 0)]
    [InlineData(nameof(TestVerdict.CollectionRace), "witnessed,race", 2)]
    public void An_error_with_an_assumption_passes_unless_its_kind_is_named(string verdict, string failOn, int exitCode)
    {
        SuiteReport report = Explore(failOn, Enum.Parse<TestVerdict>(verdict));

        SearchResults results = TestOutcome.ResultsOf(report);
        Assert.Equal(exitCode, TestCommand.ExitCodeOf(report));
        Assert.Equal(exitCode == 0 ? FindingRank.Warning : FindingRank.Error, Assert.Single(results.Findings).Rank);
        Assert.Equal(exitCode != 0, results.Cases.Any(static row => row.HasFailed));
    }

    [Fact]
    public void Witnessed_errors_come_first()
    {
        SuiteReport report = Explore("error", TestVerdict.CollectionRace, TestVerdict.Failed);

        Assert.Matches("(?s)Witnessed: .*Assumption: .*1 witnessed, 1 with an assumption", RequestSearchTests.TextOf(report));
        Assert.Equal([true, false], TestOutcome.ResultsOf(report).Findings.Select(static one => one.Basis!.IsWitnessed));
    }

    [Theory]
    [InlineData(false, false, false)]
    [InlineData(true, false, true)]
    [InlineData(true, true, false)]
    public void A_lost_write_is_witnessed_if_its_test_fails_only_with_the_fault(bool failsWith, bool failsWithout, bool isWitnessed)
    {
        // A run that waits does not continue its test.
        var suite = new ScriptedSuite([Test("Bank.Pays")], run => RequestSearchTests
            .Suite(Swallowed, Swallowed, trial => !run.Confirmation!.Waits && (trial.Kind == Reference.Once ? failsWithout : failsWith))
            .Run(run, default));

        Assert.Equal(isWitnessed, Assert.Single(suite.Explore(Search).Findings).Basis!.IsWitnessed);
    }

    [Fact]
    public void A_later_trial_that_is_witnessed_shows_the_cause()
    {
        static TrialResult Retried(TrialResult trial) => trial with
        {
            Second = new(trial.Trial.Kind.Fault == MachineFaultKind.RequestLost ? 500 : RequestOutcome.Hung),
        };

        ScriptedSuite usual = RequestSearchTests.Suite(RequestSearchTests.Nothing, RequestSearchTests.Nothing);
        var suite = new ScriptedSuite([Test("Bank.Pays")], run =>
        {
            JobReport? report = usual.Run(run, default).Report switch
            {
                ScreenReport screened => screened with { Trials = [.. screened.Trials.Select(Retried)] },
                ConfirmReport confirmed => confirmed with { Result = Retried(confirmed.Result!) },
                var listing => listing,
            };
            return RequestResults.Judge(run, Passed with { Report = report });
        });

        Assert.True(Assert.Single(suite.Explore(Search with { Routes = ["POST *"] }).Findings).Basis!.IsWitnessed);
    }

    private static SuiteReport Explore(string failOn, params TestVerdict[] verdicts)
    {
        var suite = new ScriptedSuite(
            [.. verdicts.Select(static verdict => Test($"Cart.{verdict}"))],
            static run => run is { Seed: 2, Tests: [var test] }
                ? Failed(test) with { Verdict = Enum.Parse<TestVerdict>(test.Method) }
                : Passed);
        return suite.Explore(new() { Seeds = 3, FailOn = FailOnArgument.Parse(failOn) });
    }
}
