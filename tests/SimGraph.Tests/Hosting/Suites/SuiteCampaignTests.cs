using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class SuiteCampaignTests
{
    private static readonly TestMethod A = Test("A.One"), B = Test("B.One"), C = Test("C.One");
    private static readonly SuiteOptions Seeds = new() { Seeds = 100 };
    private static readonly SuiteOptions Minute = new() { Time = TimeSpan.FromMinutes(1) };

    [Fact]
    public void Only_selected_tests_that_can_vary_get_further_seeds()
    {
        var suite = new ScriptedSuite([A, B, C], static run => run.Tests[0] == A ? Passed : new TestRunResult());

        SuiteReport report = suite.Explore(Seeds with { FromSeed = 500, Selects = static test => test != C });

        Assert.Empty(report.Findings);
        Assert.Equal([101, 1], report.Tests.Select(static test => test.Runs));
        Assert.Equal([0, 0, .. Enumerable.Range(500, 100)], suite.Runs.Select(static run => (int)run.Seed));
    }

    [Fact]
    public void Without_a_deadline_every_test_runs_once_however_short_the_time_is()
    {
        var suite = new ScriptedSuite([A, B, C], static _ => Passed);

        Assert.Equal(3, suite.Explore(new SuiteOptions { Time = TimeSpan.FromMilliseconds(1) }).Tests.Count);
    }

    [Fact]
    public void Expensive_and_exhausted_tests_get_fewer_seeds()
    {
        var suite = new ScriptedSuite([A, B, C], static run => Passed with { Behavior = run.Tests[0] == B ? 0 : run.Seed })
        {
            Milliseconds = static test => test == C ? 500 : 10,
        };

        suite.Explore(Minute);

        Assert.InRange(suite.RunsOf(B), 100, suite.RunsOf(A) / 4);
        Assert.InRange(suite.RunsOf(C), 10, suite.RunsOf(A) / 25);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(8)]
    public void A_flaky_test_runs_until_its_rate_is_known_with_any_number_of_jobs(int jobs)
    {
        var suite = new ScriptedSuite([A], static run => run.Seed % 7 == 3 ? Failed(A) : Passed);

        TestFinding finding = Assert.Single(suite.Explore(Seeds with { Jobs = jobs }).Findings);

        // Seed 3 fails first, but has a time zone or culture of its own, so the report prefers the next one.
        Assert.Equal(
            (FindingRank.Error, 10UL, 10, 67, true), (finding.Rank, finding.Run.Seed, finding.Failures, finding.Runs, finding.Repeats));
    }

    [Theory]
    [InlineData(nameof(TestVerdict.Failed), nameof(FindingRank.AlwaysFails))]
    [InlineData(nameof(TestVerdict.Hung), nameof(FindingRank.AlwaysFails))]
    [InlineData(nameof(TestVerdict.CollectionRace), nameof(FindingRank.Error))]
    [InlineData(nameof(TestVerdict.UnobservedException), nameof(FindingRank.Error))]
    [InlineData(nameof(TestVerdict.Leak), nameof(FindingRank.Warning))]
    [InlineData(nameof(TestVerdict.NotSimulated), nameof(FindingRank.NotSimulated))]
    public void The_verdict_decides_the_rank_of_a_test_that_never_passes(string verdict, string rank)
    {
        var suite = new ScriptedSuite([A], _ => Failed(A) with { Verdict = Enum.Parse<TestVerdict>(verdict) });

        Assert.Equal(rank, Assert.Single(suite.Explore(Seeds).Findings).Rank.ToString());
    }

    [Fact]
    public void A_doubtful_pass_is_explored_but_listed_as_not_simulated()
    {
        var suite = new ScriptedSuite([A], static run => run.Seed == 20 ? Failed(A) : Passed with { Doubt = "It has no server." });

        SuiteReport report = suite.Explore(Seeds);

        Assert.Equal([FindingRank.Error, FindingRank.NotSimulated], report.Findings.Select(static finding => finding.Rank));
        Assert.Equal(TestVerdict.NotSimulated, Assert.Single(report.Tests).Quiet);
    }

    [Fact, Slow]
    public void A_test_that_has_failed_gets_enough_seeds_for_an_estimate_in_a_large_suite()
    {
        TestMethod[] tests = [A, .. Enumerable.Range(0, 1000).Select(static index => Test($"T{index}.One"))];
        var suite = new ScriptedSuite(tests, static run => run.Tests[0] == A && run.Seed == 1 ? Failed(A) : Passed);

        Assert.InRange(Assert.Single(suite.Explore(Minute).Findings).Runs, 32, 40);
    }

    [Fact]
    public void A_test_that_fails_quietly_but_passes_with_another_seed_is_flaky()
    {
        var suite = new ScriptedSuite([A], static run => run.Seed == 20 ? Passed : Failed(A));

        Assert.Equal(FindingRank.Error, Assert.Single(suite.Explore(Seeds).Findings).Rank);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_test_that_needs_another_one_is_an_error_unless_its_class_is_ordered(bool isOrdered)
    {
        TestMethod first = A with { IsOrdered = isOrdered }, second = first with { Method = "Two" };
        var suite = new ScriptedSuite([first, second], run => run.Tests[0] == second ? Failed(second) : Passed);

        IReadOnlyList<TestFinding> findings = suite.Explore(Seeds).Findings;

        Assert.Equal(
            isOrdered ? [] : [(FindingRank.Error, A.Name)], findings.Select(static one => (one.Rank, one.Prerequisites.Single())));
    }

    [Fact]
    public void An_order_that_fails_is_reduced_to_the_two_tests_that_it_needs()
    {
        TestMethod[] tests = [.. Enumerable.Range(0, 40).Select(static index => Test($"A.T{index}"))];
        var suite = new ScriptedSuite(
            tests, run => run.Tests.SkipWhile(test => test != tests[30]).Contains(tests[7]) ? Failed(tests[7]) : new TestRunResult());

        Assert.Equal([tests[30], tests[7]], Assert.Single(suite.Explore(Seeds).Findings).Run.Tests);
    }

    [Fact]
    public void A_failure_that_a_test_also_shows_alone_is_listed_once()
    {
        var suite = new ScriptedSuite(
            [A, B], static run => run.Tests.Contains(A) && run.Seed % 5 == 1 ? Failed(A) : Passed with { WrittenFields = ["Clock.Now"] });

        Assert.Equal([A], Assert.Single(suite.Explore(Seeds).Findings).Run.Tests);
        Assert.Contains(suite.Runs, static run => run.IsParallel);
    }

    [Fact, Slow]
    public void A_test_that_fails_in_a_pair_gets_more_seeds_alone_before_the_pair_is_blamed()
    {
        TestMethod[] tests = [A, B, .. Enumerable.Range(0, 1000).Select(static index => Test($"T{index}.One"))];
        var suite = new ScriptedSuite(tests, static run => run.Tests.Contains(A) && run.Seed == 50 ? Failed(A)
            : Passed with { WrittenFields = run.Tests[0] == A || run.Tests[0] == B ? ["Clock.Now"] : [] });

        Assert.Equal([A], Assert.Single(suite.Explore(Minute).Findings).Run.Tests);
    }

    [Fact, Slow]
    public void A_minute_finds_the_class_that_shares_a_static_field_among_two_thousand_tests()
    {
        // Ten classes set a clock, and all but one of them are in the same group. All tests read the clock, and fill some caches.
        static int ClassOf(TestMethod test) => test.Class.Length;
        static bool SetsClock(TestMethod test) => ClassOf(test) <= 10;
        TestMethod[] tests =
        [
            .. Enumerable.Range(0, 2000).Select(static index => Test($"{new string('C', 1 + (index / 25))}.T{index}"))
                .Select(static test => ClassOf(test) < 10 ? test with { ParallelGroup = "clock" } : test),
        ];
        var suite = new ScriptedSuite(tests, static run => run.IsParallel && run.Tests.All(SetsClock) && run.Seed % 16 == 1
            ? Failed(run.Tests[0])
            : Passed with
            {
                Behavior = run.Seed,
                ReadFields = ["Clock.Now"],
                WrittenFields = [$"Cache.F{ClassOf(run.Tests[0]) % 30}", .. SetsClock(run.Tests[0]) ? ["Clock.Now"] : (string[])[]],
            });

        TestFinding finding = Assert.Single(suite.Explore(Minute).Findings);

        Assert.Equal(("Clock.Now", true), (finding.Field, finding.Run.IsParallel));
        Assert.NotEmpty(finding.OtherTests);
        Assert.All(
            suite.Runs.Where(static run => run.IsParallel), static run => Assert.Distinct(run.Tests.Select(static t => t.ParallelGroup)));
    }

    [Fact]
    public void A_failure_that_a_new_process_does_not_repeat_is_only_a_warning()
    {
        var suite = new ScriptedSuite([A], static run => run.Seed == 2 ? Failed(A) : Passed) { InNewProcess = static _ => Passed };

        TestFinding finding = Assert.Single(suite.Explore(Seeds).Findings);

        Assert.Equal((false, FindingRank.Warning), (finding.Repeats, finding.Rank));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_seed_that_runs_differently_is_reported_only_if_new_processes_differ_too(bool differs)
    {
        ulong runs = 0;
        var suite = new ScriptedSuite([A], _ => Passed with { Hash = ++runs }) { InNewProcess = differs ? null : static _ => Passed };

        SuiteReport report = suite.Explore(Seeds with { RunTwicePercent = 10 });

        Assert.Equal(differs ? [TestVerdict.NotRepeatable] : [], report.Findings.Select(static finding => finding.Result.Verdict));
    }

    [Fact]
    public void A_test_that_always_fails_under_a_scripted_fault_is_an_error()
    {
        var suite = new ScriptedSuite([A], static _ => Failed(A) with { HasFaults = true });

        Assert.Equal(FindingRank.Error, Assert.Single(suite.Explore(Seeds).Findings).Rank);
    }

    [Fact]
    public void With_faults_a_limit_of_CPU_time_ends_the_first_runs_too()
    {
        var suite = new ScriptedSuite([A, B, C], static _ => Passed);

        SuiteReport report = suite.Explore(Seeds with { CpuTime = TimeSpan.Zero, InjectsFaults = true });

        Assert.Empty(report.Tests);
    }

    [Fact]
    public void A_limit_of_CPU_time_ends_a_campaign_but_not_its_first_runs()
    {
        var suite = new ScriptedSuite([A, B, C], static _ => Passed);

        Assert.Equal([1, 1, 1], suite.Explore(Seeds with { CpuTime = TimeSpan.Zero }).Tests.Select(static test => test.Runs));
    }

    [Fact]
    public void An_interrupted_campaign_keeps_its_findings_and_ignores_the_run_that_was_killed()
    {
        using var interrupt = new CancellationTokenSource();
        var suite = new ScriptedSuite([A], run =>
        {
            if (run.Seed == 5)
            {
                interrupt.Cancel();
            }

            return run.Seed is 2 or 5 ? Failed(A) : Passed;
        });

        TestFinding finding = Assert.Single(new SuiteCampaign(suite, Seeds, suite).Run(interrupt.Token).Findings);

        Assert.Equal((1, 5), (finding.Failures, finding.Runs));
    }
}
