// Strategies take turns. The runs of one strategy do not overlap, because it uses what it learned in one run for the next. Choices are
// recorded during each run, since repeating a run would otherwise require rebuilding the strategy's state. A report takes the
// state of a strategy only from runs that were observed, so a run that a limit or Ctrl-C has aborted never counts towards a bound.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Exploration;

/// <summary>Consecutive seeds whose schedules the strategies choose, until all are exhausted. dfs keeps its first seed.</summary>
internal sealed class StrategySource(IReadOnlyList<IStrategy> strategies, ulong fromSeed) : ICaseSource
{
    private readonly Queue<int> _turns = new(Enumerable.Range(0, strategies.Count));
    private readonly StrategyReport[] _reports = [.. strategies.Select(EmptyReportOf)];
    private ulong _seed = fromSeed;
    private long _failedSchedules;
    private string? _spoiledBy;

    /// <summary>Runs a campaign whose runs do not overlap, until a limit, a violation, or the end of all strategies.</summary>
    public static CampaignReport Explore(
        IScenario scenario, IReadOnlyList<IStrategy> strategies, ExplorerOptions limits, CancellationToken cancellation)
    {
        var source = new StrategySource(strategies, limits.FromSeed);
        return source.WithStrategies(source.WithCoverage(new Explorer(scenario, limits with { Jobs = 1 }, source).Run(cancellation)));
    }

    public RunCase? Next()
    {
        if (!_turns.TryDequeue(out int index))
        {
            return null;
        }

        StrategyReport report = _reports[index];
        var next = new Scheduled(_seed, strategies[index], index, report.Runs + 1) { Strategy = report.Name, Turn = _seed++ };
        if (report.Coverage is null)
        {
            return next;
        }

        // A scenario may also use the seed of its request directly, so that must not change either.
        return next with
        {
            Seed = report.Runs == 0 ? next.Seed : report.Coverage.Seed,
            Label = FormattableString.Invariant($"schedule-{next.Number}"),
        };
    }

    public IReadOnlyList<RunCase> Observe(RunDigest run)
    {
        (_, IStrategy strategy, int index, long number) = (Scheduled)run.Case;
        _reports[index] = _reports[index] with
        {
            Runs = number,
            Steps = _reports[index].Steps + (run.Result?.Steps ?? 0),
            Hash = StableHash.Combine(_reports[index].Hash, run.Result?.Hash ?? 0),
            Exhausted = strategy.IsExhausted,
            CameToBound = strategy.CameToBound,
        };

        if (strategy is DepthFirstSearch search)
        {
            ScheduleCoverage coverage = CoverageAfter(run, search);
            _reports[index] = _reports[index] with
            {
                Coverage = coverage,
                Exhausted = strategy.IsExhausted && coverage.Bound is not null,
            };
        }

        // An abandoned thread may still use its strategy.
        if (!strategy.IsExhausted && run.Violation?.Name != StepWatchdog.ViolationName)
        {
            _turns.Enqueue(index);
        }

        return [];
    }

    /// <summary>Adds what dfs has covered, and the bound that it had to finish, to the report of this source's campaign.</summary>
    public CampaignReport WithCoverage(CampaignReport campaign) => campaign with
    {
        Schedules = _reports.Select(static report => report.Coverage).OfType<ScheduleCoverage>().FirstOrDefault(),
        RequiredPreemptions = strategies.OfType<DepthFirstSearch>().FirstOrDefault()?.PreemptionsMax,
    };

    /// <summary>Adds the results of each strategy to the report of this source's campaign.</summary>
    public CampaignReport WithStrategies(CampaignReport campaign)
    {
        static long NumberOf(ViolationGroup group) => ((Scheduled)group.Case).Number;
        StrategyReport WithFindings(StrategyReport report)
        {
            ViolationGroup[] findings = [.. campaign.Violations.Where(group => group.Case.Strategy == report.Name).OrderBy(NumberOf)];
            return report with { Findings = findings, FirstFailure = findings is [var first, ..] ? NumberOf(first) : null };
        }

        return campaign with { Strategies = [.. _reports.Select(WithFindings)] };
    }

    private static StrategyReport EmptyReportOf(IStrategy strategy) => new()
    {
        Name = strategy.Name,
        Runs = 0,
        Steps = 0,
        Exhausted = false,
        CameToBound = false,
        Coverage = (strategy as DepthFirstSearch)?.Coverage,
        Hash = 0,
    };

    /// <summary>The search sees only its picks, so it cannot know that a run was cut short, or that its repetition differed.</summary>
    private ScheduleCoverage CoverageAfter(RunDigest run, DepthFirstSearch search)
    {
        _failedSchedules += run.Violation is null ? 0 : 1;
        if (run.Violation is { Class: ViolationClass.Nondeterminism or ViolationClass.Harness } or { Name: StepWatchdog.ViolationName })
        {
            _spoiledBy ??= run.Violation!.Name;
        }

        ScheduleCoverage coverage = search.Coverage with { Seed = run.Case.Seed, FailedRuns = _failedSchedules };
        return _spoiledBy is null ? coverage : coverage.Retracted($"a run ended with {_spoiledBy}");
    }

    private sealed record Scheduled(ulong Seed, IStrategy Scheduler, int Index, long Number) : RunCase(Seed)
    {
        /// <summary>The consecutive seed of this case, which dfs does not use.</summary>
        public ulong Turn { get; init; }

        public override ulong SampleKey => Turn;

        public override string Describe() => FormattableString.Invariant($"{Strategy}, at schedule {Number:N0}");

        public override (ScenarioOutcome Outcome, RunCase Repeatable) RunFirst(IScenario scenario, ScenarioRequest request, bool mayRepeat)
        {
            IChoiceSource choices = Scheduler.Begin(Seed);

            // A test saves the recording of a failed schedule of dfs after the campaign, which has no folder for it.
            RecordingChoices? recorded = mayRepeat || Scheduler is DepthFirstSearch ? new RecordingChoices(choices) : null;
            ScenarioOutcome outcome;
            Violation? own;
            try
            {
                outcome = scenario.Run(request with { Choices = recorded ?? choices });
            }
            finally
            {
                own = Scheduler.End();
            }

            return (
                own is null ? outcome : outcome with { Result = outcome.Result with { Violation = own } },
                recorded is null ? this : Replaying(recorded.Recording));
        }
    }
}
