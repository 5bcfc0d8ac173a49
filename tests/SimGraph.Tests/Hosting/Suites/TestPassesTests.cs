using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>The search of the shrinker, on an assembly that decides by a rule which runs fail.</summary>
public sealed class TestPassesTests
{
    private static readonly Interruption[] Drawn =
        [.. Enumerable.Range(0, 40).Select(static point => new Interruption(point, TimeSpan.FromMilliseconds(point % 16 == 9 ? 100 : 0)))];

    [Fact]
    public void Only_the_switches_that_a_failure_needs_are_kept()
    {
        TestFinding finding = Shrink(Failing(static run => Has(run, 3) && Has(run, 31)));

        Assert.Equal([3, 31], finding.Result.Interruptions.Select(static one => one.Point));
        Assert.Equal(FindingRank.Error, finding.Rank);
        Assert.Equal(["described"], finding.Result.Explanation);
        Assert.Null(finding.Run.Interruptions);
    }

    [Fact]
    public void A_stall_that_a_switch_can_replace_is_an_error()
    {
        TestFinding finding = Shrink(Failing(static run => Has(run, 9)));

        Assert.Equal(new Interruption(9, TimeSpan.Zero), Assert.Single(finding.Result.Interruptions));
        Assert.Equal(FindingRank.Error, finding.Rank);
        Assert.Null(finding.Margin);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(19)]
    [InlineData(100)]
    public void A_needed_stall_is_a_warning_with_its_margin(int milliseconds)
    {
        TestFinding finding = Shrink(Failing(run => Has(run, 25, milliseconds) && Has(run, 9)));

        Assert.Equal(FindingRank.Warning, finding.Rank);
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), finding.Margin);
        Assert.Equal([0, milliseconds], finding.Result.Interruptions.Select(static one => (int)one.Stall.TotalMilliseconds));
    }

    [Fact]
    public void Another_failure_does_not_count_as_the_same()
    {
        TestFinding finding = Shrink(Failing(static run => Has(run, 7), TestVerdict.Hung));

        Assert.Equal(TestVerdict.Failed, finding.Result.Verdict);
        Assert.Equal(7, Assert.Single(finding.Result.Interruptions).Point);
    }

    [Fact]
    public void A_failure_without_interruptions_names_the_choice_that_it_needs()
    {
        ulong seed = Enumerable.Range(1, 100).Select(static one => (ulong)one).First(static one => IsAtBoundary(new TestRun([], one)));

        TestFinding finding = Shrink(Failing(IsAtBoundary), seed);

        Assert.Empty(finding.Result.Interruptions);
        Assert.StartsWith("the test began at 23:59:59.", Assert.Single(finding.Result.Explanation.Skip(1)), StringComparison.Ordinal);

        static bool IsAtBoundary(TestRun run) => TestEnvironment.Of(run).Lead is not null;
    }

    [Fact]
    public void A_culture_of_the_seed_is_named_and_makes_a_warning_only_if_the_failure_needs_it()
    {
        ulong seed = (ulong)Enumerable.Range(1, 500).First(static one => IsGerman(new TestRun([new("Cart", "Adds")], (ulong)one)));

        TestFinding needed = Shrink(Failing(IsGerman), seed), race = Shrink(Failing(static run => Has(run, 3)), seed);

        Assert.StartsWith("the culture was de-DE", Assert.Single(needed.Result.Explanation.Skip(1)), StringComparison.Ordinal);
        Assert.Equal((FindingRank.Warning, FindingRank.Error, false), (needed.Rank, race.Rank, IsGerman(race.Smallest!)));

        static bool IsGerman(TestRun run) => TestEnvironment.Of(run).Calendar.CultureOfTests == "de-DE";
    }

    [Fact]
    public void A_failure_of_the_quiet_run_names_the_choice_that_avoids_it()
    {
        TestFinding finding = Shrink(Failing(static run => run.IsQuiet(TestChoice.HashOrder)), TestRun.QuietSeed);

        Assert.Contains("hash codes", Assert.Single(finding.Result.Explanation.Skip(1)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_failing_order_is_replaced_with_switches()
    {
        TestFinding finding = Shrink(Failing(static run => !run.IsQuiet(TestChoice.Order) || Has(run, 5)));

        Assert.Equal(5, Assert.Single(finding.Result.Interruptions).Point);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public void The_limit_of_runs_is_kept(int runsMax)
    {
        ScriptedSuite assembly = Failing(static run => Has(run, 25, milliseconds: 19) && Has(run, 3));

        TestFinding finding = Shrink(assembly, runsMax: runsMax);

        // The original run and the described one come in addition.
        Assert.Equal(runsMax + 2, assembly.Runs.Count);
        Assert.Equal(TestVerdict.Failed, finding.Result.Verdict);
        Assert.Equal(FindingRank.Warning, finding.Rank);
    }

    private static bool Has(TestRun run, long point, int milliseconds = 0) =>
        (run.Interruptions ?? Drawn).Any(one => one.Point == point && one.Stall.TotalMilliseconds >= milliseconds);

    private static TestFinding Shrink(ScriptedSuite assembly, ulong seed = 1, int runsMax = 60)
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        var run = new TestRun([new TestMethod("Cart", "Adds")], seed);
        var finding = new TestFinding(FindingRank.Warning, "Shop.Tests", run, assembly.Run(run, cancellation));
        return FindingReview.Shrink(assembly, finding, new() { ShrinkRuns = runsMax, ShrinkTime = TimeSpan.MaxValue }, cancellation);
    }

    private static ScriptedSuite Failing(Func<TestRun, bool> fails, TestVerdict otherwise = default) => new([], run => new TestRunResult
    {
        Verdict = fails(run) ? TestVerdict.Failed : otherwise,
        Interruptions = run.Interruptions ?? (run.Seed == TestRun.QuietSeed ? [] : Drawn),
        Explanation = run.IsDescribed ? ["described"] : [],
    });
}
