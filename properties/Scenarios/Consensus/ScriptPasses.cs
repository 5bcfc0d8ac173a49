using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using static SimGraph.Properties.Consensus.ScriptReduction;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Shrinks a failure of the cores to a short script. Each election of a long run depends on the earlier ones, so the removal of steps
/// often ends early. Short schedules of few nodes are therefore searched for the same failure too, and the smallest result wins.
/// </summary>
internal sealed class ScriptPasses : IShrinkPasses
{
    private const int SchedulesPerRound = 250;
    private const int RoundsMin = 8;
    private const int RoundsMax = 80;

    /// <summary>After <see cref="RoundsMin"/>, the search continues only for a longer script.</summary>
    private const int ShortSteps = 25;

    /// <summary>A run that is longer takes seconds to reduce, so the first rounds come before it.</summary>
    private const int QuickSteps = 500;

    /// <summary>The latest accepted case that comes from a short schedule instead of the original.</summary>
    private FailingCase? _ofOtherSchedule;

    public bool IsOfOtherSchedule(FailingCase smallest) => ReferenceEquals(smallest, _ofOtherSchedule);

    public long StepsMax(ShrinkLoop loop) => long.MaxValue;

    public void Apply(ShrinkLoop loop)
    {
        var original = (ConsensusPlan)loop.Smallest.Plan;
        int roundOfOriginal = loop.First.Result.Steps <= QuickSteps ? 0 : RoundsMin / 2;
        bool IsLong() => loop.Last.Result.Steps > ShortSteps;

        Offer(loop, run => ScriptOf(original, run));
        for (int round = 0; loop.CanContinue && round < (IsLong() ? RoundsMax : RoundsMin); round++)
        {
            if (round == roundOfOriginal && (round == 0 || IsLong()))
            {
                ReduceFirst(loop, [original]);
            }

            FailingCase before = loop.Smallest;
            ReduceFirst(loop, Enumerable.Range(round * SchedulesPerRound, SchedulesPerRound).Select(number => Small(original, number)));
            if (!ReferenceEquals(before, loop.Smallest))
            {
                _ofOtherSchedule = loop.Smallest;
            }
        }
    }

    /// <summary>A coarse schedule with the features of the original.</summary>
    private static ConsensusPlan Small(ConsensusPlan original, int number) => original with
    {
        Listed = null,
        Schedule = ConsensusPlan.CoarsePeriod * number,
        Founders = Math.Min(original.Founders, (number % 7) switch { 0 => 2, 1 or 2 => 4, 3 => 5, _ => 3 }),
        Spares = Math.Min(original.Spares, 1),
        Steps = 150 * CoreSchedule.CoarseCost,
        ReactionPercent = 25 * (number % 3),
    };

    private static void ReduceFirst(ShrinkLoop loop, IEnumerable<ConsensusPlan> plans) => Offer(loop, run =>
        plans.Select(plan => ScriptOf(plan, run)).FirstOrDefault(static script => script is not null) is { } failing
            ? new ScriptReduction(failing, run, () => loop.CanContinue).Reduce() : null);

    private static void Offer(ShrinkLoop loop, Func<Func<object, ScenarioOutcome?>, ConsensusPlan?> search) =>
        loop.Search(run => search(run) is { } found && IsSmaller(found, (ConsensusPlan)loop.Smallest.Plan) ? found : null);
}
