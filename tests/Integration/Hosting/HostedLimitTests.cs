using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Exceeds those of the <see cref="CheckLimits"/> that need a hosted run, with tests/Programs/LimitTests.</summary>
[Nightly("suites")]
public sealed class HostedLimitTests(WarmAssemblies assemblies) : IClassFixture<WarmAssemblies>
{
    private static readonly ScreenJob References = new(new RequestPlan()) { Pass = Pass.None };
    private static readonly ConfirmJob Copies = new(new(), new(new SimultaneousTrial()));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_limit_of_a_run_leaves_its_gap()
    {
        TestAssembly assembly = await BuildAsync();
        (string Test, SearchJob? Job, CheckLimit[] Exceeded)[] cases =
        [
            ("Work.Within_all_limits", null, []),
            ("Work.Many_waits", null, [CheckLimits.WaitsOfOwner]),
            ("Work.Many_moments", null, [CheckLimits.EarlyStops]),
            ("Work.Large_argument_of_a_stop", null, [CheckLimits.StopArguments]),
            ("Work.Many_owners", null, [CheckLimits.Owners]),
            ("Work.Many_stops_that_leave_work", null, [CheckLimits.OpenStops, CheckLimits.LateActions]),
            ("Work.Many_tasks", null, [CheckLimits.LivingWork]),
            ("Work.Many_timers", null, [CheckLimits.ThreadsAndTimers]),
            ("Work.Many_failed_tasks", null, [CheckLimits.FailedTasks]),
            ("Work.Large_shared_array", null, [CheckLimits.ArrayElements]),
            ("Work.Many_services_in_turn", new ObserveJob(), []),
            ("Work.Many_services_at_once", new ObserveJob(), [CheckLimits.ResolvedServices]),
            ("Requests.Short_loop_and_small_answer", References, []),
            ("Requests.Open_connections", References, [CheckLimits.OpenConnections]),
            ("Requests.Busy_poller", References, [CheckLimits.IdleCalls]),
            ("Requests.Busy_poller", Copies, [CheckLimits.HeldAccesses, CheckLimits.BackgroundSteps]),
            ("Requests.Diverging_copies", Copies, [CheckLimits.MissedMeetings]),
        ];

        Assert.All(cases, one =>
        {
            CoverageGap[] gaps = RunGaps.In(Run(assembly, one.Test, one.Job).World!.Counters);

            // Thousands of tasks also exceed other limits.
            Assert.All(one.Exceeded, limit => Assert.Contains(limit.Gap, gaps));
            Assert.Equal(one.Exceeded is [], gaps is []);
        });
    }

    [Fact]
    public async Task A_cached_read_with_a_third_writer_has_a_gap()
    {
        TestAssembly assembly = await BuildAsync();
        var writer = new RequestMessage("POST", "http://localhost/visits/1", [], string.Empty)
        {
            Route = Route.Parse("POST /visits/{count}"),
        };

        Assert.Empty(GapsWith(writers: 2));
        Assert.Equal([CheckLimits.CachePartners.Gap], GapsWith(writers: 3));

        IReadOnlyList<CoverageGap> GapsWith(int writers)
        {
            var plan = new RequestPlan
            {
                Target = 0, Route = Route.Parse("GET /visits"), Partners = [.. Enumerable.Repeat(writer, writers)],
            };
            return Run(assembly, "Requests.Cached_read", new ScreenJob(plan)).Report!.Gaps;
        }
    }

    [Fact]
    public async Task A_route_above_a_limit_is_partly_checked()
    {
        TestAssembly assembly = await BuildAsync();

        Assert.Empty(LimitsOf("Short_loop_and_small_answer"));
        Assert.Equal([CheckLimits.LoopRounds.Gap, CheckLimits.AnswerBytes.Gap], LimitsOf("Long_loop_and_large_answer"));

        IEnumerable<CoverageGap> LimitsOf(string test) =>
            Search(assembly, test).Search!.Coverage.SelectMany(static route => route.Gaps).Where(static gap => gap.Kind == GapKind.Limited);
    }

    [Fact]
    public async Task A_request_with_a_large_body_gets_simultaneous_copies()
    {
        TestAssembly assembly = await BuildAsync();

        TestFinding race = Assert.Single(Search(assembly, "Large_upload").Findings);

        Assert.Equal((TestVerdict.CollectionRace, "POST /uploads"), (race.Result.Verdict, $"{Assert.Single(race.Routes)}"));
    }

    private static TestRunResult Run(TestAssembly assembly, string test, SearchJob? job)
    {
        string[] name = test.Split('.');
        return assembly.Run(new TestRun([new($"Large.Tests.{name[0]}", name[1])], TestRun.QuietSeed) { Job = job }, Cancellation);
    }

    private static SuiteReport Search(TestAssembly assembly, string test)
    {
        var options = new SuiteOptions
        {
            Selects = one => one.Method == test,
            Seeds = 0,
            Confirmations = 0,
            InjectsFaults = true,
            OnlyTrials = true,
        };
        return new SuiteCampaign(assembly, options, TimeProvider.System).Run(Cancellation);
    }

    private Task<TestAssembly> BuildAsync() => assemblies.BuildAsync("LimitTests/Large.Tests");
}
