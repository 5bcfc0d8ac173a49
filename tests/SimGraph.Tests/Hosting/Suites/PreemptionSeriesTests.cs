using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>The scripted test has four points, with 2, 0, 1 and 3 rivals.</summary>
public sealed class PreemptionSeriesTests
{
    private static readonly TestMethod Adds = Test("Cart.Adds");
    private static readonly int[] Rivals = [2, 0, 1, 3];

    // The numbers of schedules are the coefficients of (1 + 2x)(1 + x)(1 + 3x).
    [Theory]
    [InlineData(0, 1, "finished the bound 0: its one schedule passes.")]
    [InlineData(1, 1, "finished the bound 1: all 7 schedules pass.")]
    [InlineData(2, 1, "finished the bound 2: all 18 schedules pass.")]
    [InlineData(2, 4, "finished the bound 2: all 18 schedules pass.")]
    [InlineData(9, 4, "finished the bound 9: all 24 schedules pass. No schedule has more preemptions.")]
    public void Each_schedule_within_the_bound_runs_once(int bound, int jobs, string text)
    {
        var suite = new ScriptedSuite([Adds], Passes);
        Assert.Equal((text, 0), Outcome(suite, Options(bound) with { Jobs = jobs }));
        Assert.Distinct(suite.Runs.Where(static run => run.ListsPoints).Select(static run => string.Join(
            ' ', run.Interruptions!.Select(static one => (one.Point, one.Rival)))));
        Assert.All(suite.Runs, static run => Assert.Equal(TestRun.QuietSeed, run.Seed));
    }

    [Fact]
    public void Seeds_that_are_asked_for_run_too()
    {
        var suite = new ScriptedSuite([Adds], Passes);
        Assert.Equal(("finished the bound 1: all 7 schedules pass.", 0), Outcome(suite, Options(1) with { Seeds = 5 }));
        Assert.Equal(5, suite.Runs.Count(static run => run.Seed != TestRun.QuietSeed));
    }

    [Fact]
    public void A_failure_ends_the_search_and_keeps_its_preemptions()
    {
        var suite = new ScriptedSuite([Adds], static run => run.Interruptions is [{ Point: 0, Rival: 1 }, { Point: 3, Rival: 2 }]
            ? Failed(Adds) with { Interruptions = run.Interruptions } : Passes(run));
        Assert.Equal(
            ("finished only the bound 1: all 7 schedules pass, but a schedule of the bound 2 fails.", 2), Outcome(suite, Options(3)));

        TestFinding finding = Assert.Single(suite.Explore(Options(3)).Findings);
        Assert.Equal([1, 2], finding.Smallest!.Interruptions!.Select(static one => one.Rival));
        Assert.Equal("--filter Cart.Adds --preemptions 2", ReproduceCommand.OptionsOf(finding.Run));
    }

    [Fact]
    public void A_time_limit_gives_the_last_finished_bound() => Assert.Equal(
        ("finished only the bound 1: all 7 schedules pass, but the search was stopped early.", 7),
        Outcome(new ScriptedSuite([Adds], Passes), Options(2) with { Time = TimeSpan.FromMilliseconds(150) }));

    [Theory]
    [InlineData(60_000, 1, "finished the bound 2: all 18 schedules pass.")]
    [InlineData(150, 0, "finished only the bound 1: all 7 schedules pass, but the search was stopped early.")]
    public void Result_files_name_the_bound_and_skip_a_test_that_has_not_finished_it(int milliseconds, int finished, string text)
    {
        SuiteOptions options = Options(2) with { Time = TimeSpan.FromMilliseconds(milliseconds) };
        SuiteReport report = new ScriptedSuite([Adds], Passes).Explore(options) with { Preemptions = 2 };

        ResultRow row = TestOutcome.Of(report)[0];
        Assert.Equal((text, finished == 1 ? null : text), (row.Notes, row.SkipReason));
        Assert.Contains($"{finished} of 1 test passed every schedule with at most 2 preemptions.", TestOutcome.ResultsOf(report).Summary);
    }

    [Fact]
    public void A_run_with_too_many_points_prevents_only_the_next_bound()
    {
        var suite = new ScriptedSuite([Adds], static run => Passes(run, hasMore: run.Interruptions is [{ Point: 3 }]));
        Assert.Equal(("finished the bound 1: all 7 schedules pass.", 0), Outcome(suite, Options(1)));
        Assert.Equal(
            ("finished only the bound 1: all 7 schedules pass, but a run has more than 10,000 points for a preemption.", 7),
            Outcome(suite, Options(2)));
    }

    [Theory]
    [InlineData("Failed", "fails")]
    [InlineData("NotSimulated", "cannot be simulated")]
    public void A_test_that_does_not_pass_undisturbed_finishes_no_bound(string verdict, string text) => Assert.Equal(
        ($"finished no bound: the schedule without a preemption {text}.", 7),
        Outcome(new ScriptedSuite([Adds], _ => Failed(Adds) with { Verdict = Enum.Parse<TestVerdict>(verdict) }), Options(2)));

    [Fact]
    public void A_run_that_leaves_the_path_of_an_earlier_one_withdraws_every_bound()
    {
        var other = new PreemptionPoints([0, 1, 7, 3], HasMore: false, Rivals: 3);
        var suite = new ScriptedSuite(
            [Adds], run => run.Interruptions is [_, { Point: 3 }] ? Passed with { Preemptible = other } : Passes(run));
        Assert.Equal(("finished no bound: its runs are not deterministic.", 7), Outcome(suite, Options(2)));
    }

    [Fact]
    public void A_repetition_that_differs_withdraws_every_bound()
    {
        ulong runs = 0;
        var suite = new ScriptedSuite([Adds], run => Passes(run) with { Hash = run.Preemptions == 2 ? ++runs : 0 })
        {
            InNewProcess = Passes,
        };
        Assert.Equal(("finished no bound: its runs are not deterministic.", 7), Outcome(suite, Options(2) with { RunTwicePercent = 100 }));
    }

    private static SuiteOptions Options(int bound) => new() { Preemptions = bound, Time = TimeSpan.FromMinutes(1) };

    private static TestRunResult Passes(TestRun run) => Passes(run, hasMore: false);

    private static TestRunResult Passes(TestRun run, bool hasMore) =>
        Passed with { Preemptible = new([0, 1, 2, 3], hasMore, run.Interruptions is [.., var last] ? Rivals[last.Point] : 0) };

    private static (string Text, int ExitCode) Outcome(ScriptedSuite suite, SuiteOptions options)
    {
        SuiteReport report = suite.Explore(options) with { Preemptions = options.Preemptions };
        string line = Assert.Single(SuiteView.Summary(report), static line => line.StartsWith("  Cart.Adds ", StringComparison.Ordinal));
        return (line["  Cart.Adds ".Length..], TestCommand.ExitCodeOf(report));
    }
}
