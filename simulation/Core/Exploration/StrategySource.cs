// Strategies take turns. The runs of one strategy do not overlap, because it uses what it learned in one run for the next. Choices are
// recorded during each run, since repeating a run would otherwise require rebuilding the strategy's state.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Exploration;

/// <summary>Consecutive seeds whose schedules the strategies choose, until all strategies are exhausted.</summary>
internal sealed class StrategySource(IReadOnlyList<IStrategy> strategies, ulong fromSeed) : ICaseSource
{
    private readonly Queue<int> _turns = new(Enumerable.Range(0, strategies.Count));
    private readonly StrategyReport[] _reports = [.. strategies.Select(EmptyReportOf)];
    private ulong _seed = fromSeed;

    public RunCase? Next() => _turns.TryDequeue(out int index)
        ? new Scheduled(_seed++, strategies[index], index, _reports[index].Runs + 1) { Strategy = strategies[index].Name }
        : null;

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

        // An abandoned thread may still use its strategy.
        if (!strategy.IsExhausted && run.Violation != EndlessStep.Violation)
        {
            _turns.Enqueue(index);
        }

        return [];
    }

    public StrategyCampaignReport Report(CampaignReport campaign)
    {
        StrategyReport WithFindings(StrategyReport report) =>
            report with { Findings = [.. campaign.Violations.Where(group => group.Case.Strategy == report.Name).Select(FindingOf)] };
        return new([.. _reports.Select(WithFindings)], campaign.WallTime, campaign.Interrupted) { Shortcoming = campaign.Shortcoming };
    }

    private static StrategyFinding FindingOf(ViolationGroup group) =>
        new(group.First, group.FirstSeed, ((Scheduled)group.Case).Number, group.Runs, group.ArtifactPath, group.ArtifactProblem);

    private static StrategyReport EmptyReportOf(IStrategy strategy) =>
        new() { Name = strategy.Name, Runs = 0, Steps = 0, Exhausted = false, CameToBound = false, Findings = [], Hash = 0 };

    private sealed record Scheduled(ulong Seed, IStrategy Scheduler, int Index, long Number) : RunCase(Seed)
    {
        public override string Describe() => FormattableString.Invariant($"{Strategy}, at schedule {Number:N0}");

        public override (ScenarioOutcome Outcome, RunCase Repeatable) RunFirst(IScenario scenario, ScenarioRequest request, bool mayRepeat)
        {
            IChoiceSource choices = Scheduler.Begin(Seed);
            RecordingChoices? recorded = mayRepeat ? new RecordingChoices(choices) : null;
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
