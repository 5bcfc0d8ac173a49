using System.Text.RegularExpressions;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Explores tests/Programs/FlakyTests. The script .ci/checks/flaky makes the complete check under every framework.</summary>
public sealed class FlakyTestsTests(PatchingFixture fixture, WarmAssemblies assemblies) : IClassFixture<WarmAssemblies>
{
    private const string Prefix = "SimGraph.FlakyTests.";
    private const string ShowsOrder = "RunConfiguration.EnvironmentVariables.FLAKY_SHOWS_ORDER=1";
    private const int Seeds = 300;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_flaky_test_is_reported_and_no_sound_one()
    {
        TestAssembly assembly = await BuildAsync("xunit2");
        TestMethod[] alone =
            [.. SuiteCampaign.List(assembly, Cancellation).Where(static test => test.Class is $"{Prefix}Flaky" or $"{Prefix}Leaky")];
        Assert.NotEmpty(alone);
        Assert.Equal("Computes", Assert.Single(TestFilter.Apply(["Category=Quick"], SuiteCampaign.List(assembly, Cancellation))).Method);
        Assert.All(alone, test => Assert.Equal(test.Name, FirstFailure(assembly, test)?.Test));

        // A campaign continues after the first failure, which would take too long for the tests above.
        var options = new SuiteOptions { Selects = test => !alone.Contains(test), Seeds = 40, Confirmations = 1 };
        SuiteReport report = new SuiteCampaign(assembly, options, TimeProvider.System).Run(Cancellation);
        Assert.Equal(
            [$"{Prefix}Ordered.Sees_the_user", $"{Prefix}StaticReader.Reads_the_static"],
            NamesOf(static rank => rank is FindingRank.Error or FindingRank.Warning));
        Assert.Equal([$"{Prefix}Broken.Exceeds_its_timeout"], NamesOf(static rank => rank == FindingRank.AlwaysFails));
        Assert.Equal([$"{Prefix}Outside.Needs_a_host"], NamesOf(static rank => rank == FindingRank.NotSimulated));
        Assert.DoesNotContain(report.Findings, static finding => finding.Repeats == false);

        // Without seeds, a margin comes from the direct search. Only sockets, files and the pool are shared.
        bool IsRanked(TestMethod test) => test.Method is "Delay_as_synchronization" or "Timer_outlives_test" or "Socket_outlives_test";
        options = new SuiteOptions { Selects = IsRanked, Seeds = 0, Confirmations = 0 };
        IReadOnlyList<TestFinding> ranked = new SuiteCampaign(assembly, options, TimeProvider.System).Run(Cancellation).Findings;
        Assert.InRange(ranked[0].Margin!.Value.TotalMilliseconds, 34, 37);
        Assert.Equal([false, true, false], ranked.Select(static finding => finding.IsMinor));

        // A description must not change a run.
        TestFinding shared = report.Findings.First(static finding => finding.Run.IsParallel);
        Assert.Equal(assembly.Run(shared.Smallest!, Cancellation).Hash, shared.Result.Hash);
        Assert.Matches(
            @"(?s)Changes_a_static begins.* writes `Currency` at SharedStatic\.cs:\d+.* reads `Currency`.*Reads_the_static fails",
            string.Join('\n', TestRecording.Of(shared).Story.Lines.Select(static line => line.Text)));

        // A recording from a warm process repeats in a new one.
        ReplayReport replay =
            Replay.Run(RecordedPlans.ScenarioOf(shared.Artifact!.Plan!, fixture.Runtime), shared.Artifact, new() { Seed = 0 });
        Assert.Equal((true, true), (replay.HashCameBack, replay.ViolationCameBack));

        IEnumerable<string> NamesOf(Func<FindingRank, bool> selects) => report.Findings.Where(finding => selects(finding.Rank))
            .Select(static finding => finding.Result.Test!).Distinct().Order(StringComparer.Ordinal);
    }

    [Fact, Nightly("suites")]
    public async Task Each_bound_on_preemptions_gives_exactly_its_orders()
    {
        TestAssembly assembly = await BuildAsync("xunit2", ShowsOrder);

        // To begin with b costs a preemption too, and a preempted task continues after the others.
        Assert.Equal(["aabb", "abba bbaa", "abab baab", "baba"], NewOrdersByBound(assembly, "Two_tasks_take_two_steps", 3));

        // For "bac" and "cab", the test itself is preempted while it collects its tasks.
        Assert.Equal(["abc", "acb bac bca cab cba"], NewOrdersByBound(assembly, "Three_tasks_take_one_step", 1));
    }

    [Fact]
    public async Task A_thread_is_also_preempted_where_it_uses_shared_state_indirectly()
    {
        TestAssembly assembly = await BuildAsync("xunit2", ShowsOrder);
        var options = new SuiteOptions
        {
            Selects = static test => test.Class == $"{Prefix}Indirect",
            Preemptions = 1,
            Seeds = 0,
            Confirmations = 1,
        };

        SuiteReport report = new SuiteCampaign(assembly, options, TimeProvider.System).Run(Cancellation);

        Assert.Equal(Enumerable.Repeat("a schedule of the bound 1 fails", 7), report.Tests.Select(static test => test.Schedules!.Obstacle));
        Assert.DoesNotContain(report.Findings, static finding => finding.Repeats == false);
    }

    [Fact]
    public async Task A_test_that_asserts_too_early_is_told_the_pending_work()
    {
        TestAssembly assembly = await BuildAsync("xunit2", ShowsOrder);
        TestMethod test = SuiteCampaign.List(assembly, Cancellation).Single(static one => one.Method == "Handler_has_not_run");

        TestRunResult result = assembly.Run(new TestRun([test], TestRun.QuietSeed) { IsDescribed = true }, Cancellation);

        Assert.Matches(@"the work that Early\.cs:17 starts \(thread .\) had not begun", Assert.Single(result.Explanation));
        Assert.DoesNotContain(result.Timeline, static one => one.Text.Contains("random", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_stall_directly_after_a_delay_has_begun_gives_a_margin()
    {
        TestAssembly assembly = await BuildAsync("xunit2", ShowsOrder);
        var options = new SuiteOptions { Selects = static one => one.Method == "Delay_is_pending_at_first", Seeds = 0, Confirmations = 0 };

        TestFinding found = Assert.Single(new SuiteCampaign(assembly, options, TimeProvider.System).Run(Cancellation).Findings);

        Assert.Equal((FindingRank.Warning, TimeSpan.FromMilliseconds(1)), (found.Rank, found.Margin));
    }

    [Fact, Nightly("suites")]
    public async Task Preempted_threads_can_continue_in_another_order()
    {
        TestAssembly assembly = await BuildAsync("xunit2", ShowsOrder);
        Assert.Contains("abcba", NewOrdersByBound(assembly, "Three_tasks_take_five_steps", 3, until: "abcba")[3], StringComparison.Ordinal);
    }

    [Fact, Nightly("suites")]
    public async Task A_failed_schedule_is_explained_and_replays()
    {
        TestAssembly assembly = await BuildAsync("xunit2");
        using var tool = new HostedTool(fixture);

        string output = await tool.RunAsync(
            2, "test", assembly.Path, "--filter", "Flaky.Lost_update", "--filter", "Tiny.Two_tasks", "--preemptions", "2", "--time", "9h");

        Assert.Matches(@"Tiny\.Two_tasks_take_two_steps finished the bound 2: all \d+ schedules pass", output);
        Assert.Matches(@"Why: thread . read `\w+` at Flaky\.cs:\d+, then thread . wrote it", output);
        string replay = await tool.RunAsync(2, "repro", Regex.Match(output, @"repro (\S+\.simgraph)").Groups[1].Value);
        Assert.Contains("SWITCH", replay, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_baseline_of_584d7b08_accepts_its_findings()
    {
        TestAssembly assembly = await BuildAsync("xunit2");
        using var tool = new HostedTool(fixture);
        OldFiles.Copy("baseline.txt", tool.Folder);

        string output = await tool.RunAsync(
            0, "test", assembly.Path, "--filter", "Flaky.Lost_update", "--filter", "Leaky.Task_outlives", "--filter", "Broken",
            "--seeds", "30", "--jobs", "1", "--baseline", "baseline.txt");

        Assert.Contains("0 errors, 0 warnings, 3 accepted", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("xunit3")]
    [InlineData("nunit")]
    [InlineData("mstest", Traits = [NightlyAttribute.Trait, "suites"])]
    [InlineData("tunit", Traits = [NightlyAttribute.Trait, "suites"])]
    public async Task An_engine_runs_rows_fixtures_and_orders_and_shows_a_race(string framework)
    {
        TestAssembly assembly = await BuildAsync(framework);
        IReadOnlyList<TestMethod> tests = SuiteCampaign.List(assembly, Cancellation);

        Assert.Equal("Computes", Assert.Single(TestFilter.Apply(["Category=Quick"], tests)).Method);
        Assert.Equal((TestVerdict.Passed, 5), Outcome("Sound.Computes", "Sound.Squares", "SoundFixture.Uses_its_fixture"));
        Assert.Equal((TestVerdict.Skipped, 0), Outcome("Sound.Is_skipped"));
        Assert.Equal((TestVerdict.Failed, 1), Outcome("Broken.Exceeds_its_timeout"));
        Assert.Equal((TestVerdict.Passed, 2), Outcome("Ordered.Adds_a_user", "Ordered.Sees_the_user"));
        Assert.Equal((TestVerdict.Failed, 2), Outcome("Ordered.Sees_the_user", "Ordered.Adds_a_user"));

        TestRunResult? race = FirstFailure(assembly, Find("Flaky.Lost_update"));
        Assert.NotNull(race);
        Assert.StartsWith("System.InvalidOperationException: Expected 4, but found ", race.Message, StringComparison.Ordinal);
        Assert.Contains("Flaky.Lost_update", race.Message, StringComparison.Ordinal);

        TestMethod Find(string name) => tests.Single(test => test.Name == Prefix + name);

        (TestVerdict, int) Outcome(params string[] names)
        {
            TestRunResult result = assembly.Run(new TestRun([.. names.Select(Find)], TestRun.QuietSeed), Cancellation);
            return (result.Verdict, result.Rows);
        }
    }

    private static TestRunResult? FirstFailure(TestAssembly assembly, TestMethod test) => Enumerable.Range(0, Seeds + 1)
        .Select(seed => assembly.Run(new TestRun([test], (ulong)seed), Cancellation)).FirstOrDefault(static result => result.IsFailure);

    // The search would end at the failure that shows an order, so it is told that the run has passed.
    private static string[] NewOrdersByBound(TestAssembly assembly, string method, int bound, string until = "none")
    {
        TestMethod test = SuiteCampaign.List(assembly, Cancellation).Single(one => one.Name == $"{Prefix}Tiny.{method}");
        var solo = new SoloSeries(test, new SuiteOptions(), new TestMemory());
        solo.PassAfter([], new TestRunResult());
        var search = new PreemptionSeries(solo, bound);
        var bounds = new SortedDictionary<string, int>(StringComparer.Ordinal);
        while (search.HasMore && !bounds.ContainsKey(until))
        {
            (long number, TestRun run) = search.Start();
            TestRunResult result = assembly.Run(run, Cancellation);
            Assert.Equal(run.Interruptions, result.Interruptions);
            bounds.TryAdd(Regex.Match(result.Message, "<([a-c]+)>").Groups[1].Value, run.Interruptions!.Count);
            search.Complete(number, run, result with { Verdict = TestVerdict.Passed }, TimeSpan.Zero);
        }

        Assert.Equal(bound, bounds.TryGetValue(until, out int reached) ? reached : search.Coverage.Bound);
        return [.. bounds.GroupBy(one => one.Value, one => one.Key).OrderBy(same => same.Key).Select(same => string.Join(' ', same))];
    }

    // A project reference cannot restore other packages for each framework, so the tests build the project.
    private async Task<TestAssembly> BuildAsync(string framework, params string[] further)
    {
        await fixture.Projects.BuildAsync("FlakyTests", $"-p:Framework={framework}");
        string project = RepositoryFiles.Find("tests", "Programs", "FlakyTests");
        string path = Path.Join(project, "bin", framework, "Release", "net11.0", "SimGraph.FlakyTests.dll");
        string[] settings = ["RunConfiguration.EnvironmentVariables.FLAKY_REGION=<a> b", "TestRunParameters.region=<a> b", .. further];
        return assemblies.Open(path, settings);
    }
}
