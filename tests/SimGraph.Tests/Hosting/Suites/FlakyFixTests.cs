using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Fixes;
using SimGraph.Hosting.Suites.Model;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class FlakyFixTests
{
    private static readonly TestMethod Adds = Test("Cart.Adds");

    private static readonly KnownFailure Known =
        new("Cart.Adds (assertion)", [Adds.Name], new() { Failures = 1, Runs = 10, Others = new Dictionary<string, int>() })
        {
            Run = new([Adds], 7_000),
        };

    [Theory]
    [InlineData(7_000, "assertion", 2, "Still fails: the recorded run")]
    [InlineData(150, "assertion", 2, "Still fails: a new search")]
    [InlineData(150, "exception", 2, "Still fails: a new error has taken its place: exception")]
    [InlineData(-1, "", 0, "Fixed: none of 191 runs")]
    public void A_failure_is_found_with_another_seed_and_in_another_form(long seed, string signature, int exitCode, string text)
    {
        FixAnswer answer = Check(Known, run => (long)run.Seed == seed ? Failed(Adds) with { Signature = signature } : Passed, Adds);

        Assert.StartsWith(text, answer.ToString(), StringComparison.Ordinal);
        Assert.Equal(exitCode, answer.ExitCode);
    }

    [Fact]
    public void A_failure_that_a_new_process_does_not_repeat_proves_nothing()
    {
        var suite = new ScriptedSuite([Adds], static run => run.Seed is 150 or 7_000 ? Failed(Adds) : Passed)
        {
            InNewProcess = static _ => Passed,
        };

        FixAnswer answer = new TestFixCheck(Known, suite, new SuiteOptions { ShrinkTime = TimeSpan.MaxValue }).Run(CancellationToken.None);

        Assert.Equal(FixState.CannotTell, answer.State);
    }

    [Fact]
    public void A_test_that_is_gone_skipped_broken_or_rarely_flaky_is_not_fixed()
    {
        FixAnswer[] answers =
        [
            Check(Known, static _ => Passed, Test("Cart.Renamed")),
            Check(Known, static _ => Passed with { Verdict = TestVerdict.Skipped }, Adds),
            Check(Known, static _ => Failed(Adds) with { Signature = "setup" }, Adds),
            Check(Known with { Context = Known.Context with { Runs = 50_000 } }, static _ => Passed, Adds),
        ];
        Assert.All(answers, static answer => Assert.Equal(7, answer.ExitCode));
    }

    [Theory]
    [InlineData("Prices", 2)]
    [InlineData("Cart", 0)]
    public void Putting_two_tests_into_one_group_repairs_their_race(string group, int exitCode)
    {
        TestMethod sets = Test("Prices.Sets");
        KnownFailure pair = Known with { Tests = [Adds.Name, sets.Name], Run = new([Adds, sets], 7) { IsParallel = true } };
        FixAnswer answer = Check(pair, static run => run.IsParallel ? Failed(Adds) : Passed, Adds, sets with { ParallelGroup = group });
        Assert.Equal(exitCode, answer.ExitCode);
    }

    [Theory]
    [InlineData(true, false, "Still fails: a new search")]
    [InlineData(false, true, "has not finished the bound 1")]
    [InlineData(false, false, "Fixed")]
    public void A_failure_of_a_bound_is_searched_within_that_bound_again(bool fails, bool isTooLarge, string text)
    {
        KnownFailure known = Known with { Run = new([Adds], 0) { Interruptions = [new(1, TimeSpan.Zero) { Rival = 0 }] } };
        var moved = new PreemptionPoints([5], isTooLarge, Rivals: 1);
        FixAnswer answer = Check(
            known, run => fails && run.Interruptions is [{ Point: 5 }] ? Failed(Adds) : Passed with { Preemptible = moved }, Adds);
        Assert.Contains(text, answer.ToString(), StringComparison.Ordinal);
    }

    private static FixAnswer Check(KnownFailure known, Func<TestRun, TestRunResult> script, params TestMethod[] tests) =>
        new TestFixCheck(known, new ScriptedSuite(tests, script), new SuiteOptions { ShrinkTime = TimeSpan.MaxValue })
            .Run(CancellationToken.None);
}
