using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.ExistingTests;
using SimGraph.Soak.Nightly.State;
using SimGraph.Tests.Hosting.Suites;
using SimGraph.Tests.Soak.TestSuites;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class ExistingTestsTests
{
    private const string Scenario = "tests:Shop";

    private static readonly TestFinding Race = TestOutputsTests.Finding("Races");

    [Fact]
    public void The_runs_of_a_test_decide_whether_its_error_is_fixed()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        SuiteReport failing = TestOutputsTests.Report(Race, TestOutputsTests.Finding("Late", FindingRank.Warning));
        SuiteReport passing = failing with { Findings = [], CombinedRuns = 1_000 };
        SuiteReport[] nights = [failing, passing, passing];
        SoakFailure[] failures = [.. nights.Select(night => Session(database, night).Failures().Single())];
        Assert.Equal([FailureStatus.New, FailureStatus.Unseen, FailureStatus.Fixed], failures.Select(static failure => failure.Status));
        Assert.Equal(("Cart.Races (lost)", "repeat Races"), (failures[0].Name, failures[0].ToCommand([])));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 3)]
    public void The_answer_of_a_check_outweighs_the_number_of_clean_runs(bool isFixed, int cleanNights)
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        SuiteReport failing = TestOutputsTests.Report(Race);
        SoakFailure failure = Session(database, failing).Failures().Single();
        for (int night = 0; night < cleanNights; night++)
        {
            Session(database, failing with { Findings = [] });
        }

        var state = SoakState.BeginOrResume(database, "commit", "build", "options");
        state.Add(failure, new StoredAnswer(isFixed, "evidence"));
        state.End();

        Assert.Equal(isFixed ? FailureStatus.Fixed : FailureStatus.Unseen, state.History.Failures().Single().Status);
        Assert.Equal(isFixed ? FailureStatus.New : FailureStatus.Known, Session(database, failing).Failures().Single().Status);
    }

    [Fact]
    public void The_clean_trials_of_another_shard_do_not_fix_the_error_of_a_route()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        ScriptedSuite suite = new ScriptedRoutes(ScriptedRoutes.A).ToSuite();
        SuiteReport Search(Func<string, bool> shard) => suite.Explore(new() { InjectsFaults = true, Seeds = 0, RouteShard = shard });

        Session(database, Search(static route => route == ScriptedRoutes.A));
        SoakFailure failure = Session(database, Search(static route => route != ScriptedRoutes.A)).Failures().Single();

        Assert.True(failure.CleanRuns >= failure.CleanRunsNeeded);
        Assert.Equal(FailureStatus.Unseen, failure.Status);
    }

    [Fact]
    public void The_next_campaign_begins_after_the_seeds_of_all_tests()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        Assert.Equal(11UL, Session(database, TestOutputsTests.Report(Race)).NextSeed(Scenario, profile: null, 1, 1_000));
    }

    [Theory]
    [InlineData("Races", "lost", 3, 1)]
    [InlineData("Races", "other", 5, 0)]
    [InlineData("Renamed", "lost", 0, 0)]
    public void Another_build_is_bad_only_if_the_same_test_fails_in_the_same_way(string method, string signature, int runs, int violations)
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        SoakFailure failure = Session(database, TestOutputsTests.Report(Race)).Failures().Single();
        TurnResult result = new TestRepetition(failure, StoredTestRun.Of(failure)!, FailsWithSeedNine(method, signature))
            .Repeat(failure.ToTurn() with { Seeds = 5 }, CancellationToken.None);
        Assert.Equal((runs, violations), ((int)result.Runs, result.Violations.Count));
    }

    [Fact]
    public void A_session_in_which_no_test_passes_is_inconclusive()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        SuiteReport passing = TestOutputsTests.Report(Race) with { Findings = [] };
        Assert.Null(Session(database, passing).UnmetPremises());
        SoakHistory skipped = Session(database, passing with { Tests = [passing.Tests[0] with { Quiet = TestVerdict.Skipped }] });
        Assert.StartsWith("no test passed", skipped.UnmetPremises(), StringComparison.Ordinal);
        Assert.Empty(skipped.ProbesMissed());
    }

    private static SoakHistory Session(SoakDatabase database, SuiteReport report)
    {
        var state = SoakState.BeginOrResume(database, "commit", "build", "options");
        state.Add(TestTurns.Of(report, Scenario, fromSeed: 1));
        state.End();
        return state.History;
    }

    private static ScriptedSuite FailsWithSeedNine(string method, string signature) =>
        new([new TestMethod("Cart", method)], run => run.Seed == 9 ? Race.Result with { Signature = signature } : new TestRunResult());
}
