using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.ExistingTests;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>What a campaign of tests does with data races.</summary>
public sealed class SuiteRaceTests
{
    private const string Write = "wrote `count` at Cart.cs:12";

    private static readonly TestMethod A = Test("A.One"), B = Test("B.One");
    private static readonly SuiteOptions Seeds = new() { Seeds = 3 };
    private static readonly RaceWarning Race = new("Cart.count", new(Write, "a", [], ""), new("read `count` at Cart.cs:9", "b", [], ""));

    [Fact]
    public void A_race_that_fails_no_test_is_one_warning_which_a_baseline_accepts_in_any_test()
    {
        var suite = new ScriptedSuite([A, B], static run => WithRace(run, Passed));
        var baseline = new Baseline();

        TestFinding warning = Assert.Single(suite.Explore(Seeds).Findings);
        baseline.Add([FindingText.Describe(warning)]);
        TestFinding inOther = Assert.Single(suite.Explore(Seeds with { Selects = static test => test == B }).Findings);

        Assert.Equal((FindingRank.Warning, A.Name, B.Name), (warning.Rank, warning.Result.Test, Assert.Single(warning.OtherTests)));
        Assert.True(baseline.Accepts(FindingText.Describe(inOther)));
    }

    [Fact]
    public void A_race_in_a_theory_names_its_row()
    {
        PassedRow[] rows = [new("One(n: 1)", TimeSpan.FromTicks(-1)), new("One(n: 2)", TimeSpan.Zero), new("One(n: 3)", TimeSpan.MaxValue)];
        var suite = new ScriptedSuite([A], run => WithRace(run, Passed) with { PassedRows = rows });

        Assert.Contains("Row: One(n: 2), whose assertions have passed.", FindingText.Explain(Assert.Single(suite.Explore(Seeds).Findings)));
    }

    [Fact]
    public void A_race_whose_other_order_fails_the_test_is_an_error()
    {
        var suite = new ScriptedSuite([A], static run => WithRace(run, run.Steering?.Place == Write ? Failed(A) : Passed));

        TestFinding error = Assert.Single(suite.Explore(Seeds).Findings);

        Assert.Equal((FindingRank.Error, TestVerdict.Failed, true), (error.Rank, error.Result.Verdict, error.Run.NeedsRecording));
    }

    [Fact]
    public void A_race_is_named_by_soak_and_fails_the_command_only_on_request()
    {
        var suite = new ScriptedSuite([A], static run => WithRace(run, Passed));
        SuiteReport report = suite.Explore(Seeds), strict = suite.Explore(Seeds with { FailOn = new() { Races = true } });

        IEnumerable<string> sentences = SessionWarnings.Sentences(TestTurns.Of(report, "tests:Shop", 1)[^1].Result.Counters);

        Assert.Equal(["Warning: data race on Cart.count, in 8 runs."], sentences);
        Assert.Equal((false, true), (report.Findings[0].FailsCommand, strict.Findings[0].FailsCommand));
    }

    private static TestRunResult WithRace(TestRun run, TestRunResult result) =>
        result with { World = ScriptedScenario.WorldOf(run, result) with { Races = [Race] } };
}
