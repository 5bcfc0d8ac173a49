using SimGraph.Properties.Interleavings;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Strategies;
using Xunit;

namespace SimGraph.Tests.Strategies;

public sealed class DepthFirstSearchTests
{
    private static readonly ExplorerOptions Dfs = new() { Seeds = 10_000 };

    [Theory]
    [InlineData(1, 5, 1)]
    [InlineData(2, 0, 2)]
    [InlineData(2, 2, 20)] // 6! / (3! 3!)
    [InlineData(3, 1, 90)] // 6! / (2! 2! 2!)
    [InlineData(4, 0, 24)]
    [InlineData(3, 2, 1680)] // 9! / (3! 3! 3!)
    public void Every_schedule_is_run_once(int tasks, int yields, int schedules)
    {
        var program = new TinyProgram(tasks, yields);
        StrategyReport report = Search(program, new StrategyOptions());
        Assert.True(report.Exhausted);
        Assert.False(report.CameToBound);
        Assert.Equal(schedules, report.Runs);
        Assert.Equal(schedules, program.Orders.Distinct().Count());
        Assert.Empty(report.Findings);
        Assert.True(report.Coverage!.IsComplete);
        Assert.Equal(schedules, report.Coverage.Schedules);
    }

    [Theory]
    [InlineData(2, 3)]
    [InlineData(3, 2)]
    [InlineData(4, 1)]
    public void Each_bound_has_exactly_the_schedules_that_a_model_of_the_queue_gives_it(int tasks, int yields)
    {
        ILookup<int, string> expected =
            OrdersOf(string.Empty, "abcd"[..tasks], yields + 1).ToLookup(static one => one.Preemptions, static one => one.Order);
        for (int bound = 0; bound <= 3; bound++)
        {
            var program = new TinyProgram(tasks, yields);
            ScheduleCoverage coverage = Campaign(program, Dfs, preemptions: bound).Strategies[0].Coverage!;
            IEnumerable<string>[] byPreemptions = [.. Enumerable.Range(0, bound + 1).Select(preemptions => expected[preemptions])];
            Assert.Equal(byPreemptions.Select(static orders => orders.LongCount()), coverage.SchedulesByPreemptions);
            Assert.Equal(expected[bound + 1].LongCount(), coverage.SchedulesOfNextBound);
            Assert.Equal(
                byPreemptions.SelectMany(static orders => orders).Order(StringComparer.Ordinal),
                program.Orders.Distinct().Order(StringComparer.Ordinal));
            Assert.Equal(coverage.Schedules, coverage.Runs);
        }
    }

    [Theory]
    [MemberData(nameof(StrategyCampaignTests.Broken), MemberType = typeof(StrategyCampaignTests))]
    public void One_preemption_finds_every_bug(string name)
    {
        CampaignReport report =
            Campaign(InterleavingScenarios.Broken.Single(bug => bug.Name == name), Dfs, preemptions: 1);
        Assert.Equal($"interleavings.{name["interleavings-".Length..]}", Assert.Single(report.Strategies[0].Findings).First.Name);
    }

    [Theory, Slow]
    [MemberData(nameof(StrategyCampaignTests.Repaired), MemberType = typeof(StrategyCampaignTests))]
    public void Every_repaired_twin_finishes_the_bound_3(string name)
    {
        CampaignReport report =
            Campaign(InterleavingScenarios.Repaired.Single(twin => twin.Name == name), Dfs, preemptions: 3);
        Assert.Equal(0, report.ExitCode);
        Assert.Equal(3, report.Strategies[0].Coverage!.Bound);
        Assert.Equal(report.Runs, report.Strategies[0].Coverage!.Schedules);
    }

    [Fact]
    public void A_bound_whose_last_schedule_is_missing_is_not_finished()
    {
        long schedules = Campaign(new TinyProgram(3, 1), Dfs, preemptions: 2).Runs;
        Assert.Equal(0, Campaign(new TinyProgram(3, 1), Dfs with { Seeds = schedules }, preemptions: 2).ExitCode);
        CampaignReport cut = Campaign(new TinyProgram(3, 1), Dfs with { Seeds = schedules - 1 }, preemptions: 2);
        Assert.Equal((7, 1), (cut.ExitCode, cut.Strategies[0].Coverage!.Bound));
        Assert.Contains("The bound 2 is not finished", cut.Strategies[0].Coverage!.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_that_an_interrupt_aborts_finishes_no_bound()
    {
        // The third and last schedule of the bound 1 lasts until the campaign aborts it.
        using var interrupt = new CancellationTokenSource();
        var program = new TinyProgram(tasks: 2, yields: 1);
        var scenario = new Wrapped(request =>
        {
            ScenarioOutcome outcome = program.Run(request);
            if (program.Orders.Distinct().Count() < 3)
            {
                return outcome;
            }

            interrupt.Cancel();
            request.Abort.WaitHandle.WaitOne();
            return outcome with { Result = outcome.Result with { Stopped = true } };
        });
        CampaignReport report = StrategySource.Explore(scenario, CreateDfs(new(), preemptions: 1), Dfs, interrupt.Token);
        ScheduleCoverage coverage = report.Strategies[0].Coverage!;
        Assert.Equal((130, 0, 2), (report.ExitCode, coverage.Bound, coverage.SchedulesOfNextBound));
    }

    [Theory]
    [InlineData(ViolationClass.Harness)]
    [InlineData(ViolationClass.Nondeterminism)]
    public void A_run_that_cannot_be_trusted_withdraws_every_bound(ViolationClass kind)
    {
        var program = new TinyProgram(tasks: 2, yields: 1);
        var scenario = new Wrapped(request =>
        {
            ScenarioOutcome outcome = program.Run(request);
            Violation? violation = program.Orders[^1] == "bbaa" ? new Violation(kind, "test.trouble", "trouble", 0, TimeSpan.Zero) : null;
            return outcome with { Result = outcome.Result with { Violation = violation } };
        });
        StrategyReport report = Campaign(scenario, Dfs with { KeepGoing = true }).Strategies[0];
        Assert.Equal("dfs finished no bound: a run ended with test.trouble.", report.Coverage!.ToString());
        Assert.False(report.Exhausted);
    }

    [Fact]
    public void A_scenario_that_ignores_the_strategy_finishes_no_bound()
    {
        var scenario = new Wrapped(static request => new TinyProgram(2, 1).Run(request with { Choices = null }));
        CampaignReport report = Campaign(scenario, Dfs, preemptions: 1);
        Assert.Equal((7, null), (report.ExitCode, report.Strategies[0].Coverage!.Bound));
    }

    [Fact]
    public void The_search_ends_before_a_bound_that_needs_too_much_memory()
    {
        var search = new DepthFirstSearch(decisionsMax: 100) { BytesMax = 300 };
        while (!search.IsExhausted)
        {
            TinyProgram.OrderOf(3, 1, search.Begin(1));
            Assert.Null(search.End());
        }

        Assert.Equal((1, false, true), (search.Coverage.Bound, search.Coverage.IsComplete, search.CameToBound));
        Assert.Contains("The bound 2 is not finished: the list", search.Coverage.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Every_run_is_given_the_first_seed()
    {
        var seeds = new HashSet<ulong>();
        var scenario = new Wrapped(request =>
        {
            seeds.Add(request.Seed);
            return new TinyProgram(2, 1).Run(request);
        });
        StrategyReport report = Campaign(scenario, Dfs with { FromSeed = 34 }).Strategies[0];
        Assert.Equal((6, 34ul, 34ul), (report.Runs, report.Coverage!.Seed, Assert.Single(seeds)));
    }

    [Fact]
    public void A_decision_bound_limits_the_search_and_is_reported()
    {
        var program = new TinyProgram(tasks: 2, yields: 2);
        StrategyReport report = Search(program, new StrategyOptions { DecisionsMax = 2 });
        Assert.True(report.Exhausted);
        Assert.True(report.CameToBound);
        Assert.Equal(4, report.Runs);
        Assert.Equal((0, false), (report.Coverage!.Bound, report.Coverage.IsComplete));
        Assert.DoesNotContain(" all ", report.Coverage.ToString(), StringComparison.Ordinal);
        Assert.Equal(["aa", "ab", "ba", "bb"], program.Orders.Select(order => order[..2]).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_nondeterministic_program_is_detected()
    {
        var search = new DepthFirstSearch(decisionsMax: 100);
        TinyProgram.OrderOf(2, 1, search.Begin(1));
        Assert.Null(search.End());
        TinyProgram.OrderOf(1, 1, search.Begin(2));
        Assert.Equal("nondeterminism.search-diverged", search.End()?.Name);
        Assert.True(search.IsExhausted);
        Assert.Null(search.Coverage.Bound);
    }

    private static StrategyReport Search(TinyProgram program, StrategyOptions bounds) =>
        StrategySource.Explore(program, CreateDfs(bounds, preemptions: null), Dfs, CancellationToken.None).Strategies[0];

    private static CampaignReport Campaign(IScenario scenario, ExplorerOptions limits, int? preemptions = null) =>
        StrategySource.Explore(scenario, CreateDfs(new(), preemptions), limits, CancellationToken.None);

    private static IReadOnlyList<IStrategy> CreateDfs(StrategyOptions bounds, int? preemptions) =>
        StrategyCatalog.CreateAll(StrategyCatalog.DepthFirst, bounds, preemptions);

    /// <summary>Lists the orders of a <see cref="TinyProgram"/> without the simulator. A task that yields queues up again.</summary>
    private static IEnumerable<(string Order, int Preemptions)> OrdersOf(string done, string queue, int steps)
    {
        if (queue.Length == 0)
        {
            return [(done, 0)];
        }

        char turn = done.Length > 0 && queue.Contains(done[^1], StringComparison.Ordinal) ? done[^1] : queue[0];
        return from task in queue
               let others = queue.Replace($"{task}", string.Empty, StringComparison.Ordinal)
               let isLast = done.Count(earlier => earlier == task) + 1 == steps
               from rest in OrdersOf(done + task, isLast ? others : others + task, steps)
               select (rest.Order, rest.Preemptions + (task == turn ? 0 : 1));
    }

    private sealed class Wrapped(Func<ScenarioRequest, ScenarioOutcome> run) : IScenario
    {
        public string Name => "wrapped";

        public string Description => "for tests";

        public IReadOnlyList<string> RequiredProbes => [];

        public ScenarioOutcome Run(ScenarioRequest request) => run(request);
    }
}
