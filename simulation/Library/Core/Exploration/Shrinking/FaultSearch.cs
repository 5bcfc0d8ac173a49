// The one search for the faults that a failure needs. Shrinking, `cause`, the story and the page all use it. They differ only in what a
// fault is (a line of a plan, a draw, or an event), and in how they run a trial without some of them.
//
// The cheapest decisive trials come first. One run shows whether any fault is needed. Faults after the last needed one cannot change what
// came before, so bisection finds that one in a few runs. Removing an earlier fault changes all that follows, and a rare failure then
// disappears by chance. So that comes last. The search may end after any trial, and its properties state only what a trial has shown.

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Searches for the faults that one failure needs. No trial runs twice.</summary>
/// <param name="faults">The faults of the failing run, earliest first.</param>
/// <param name="run">Runs a trial that has only the given faults.</param>
/// <param name="canContinue">Returns false when the caller has no time left.</param>
internal sealed class FaultSearch<T>(IReadOnlyList<T> faults, Func<IReadOnlyList<T>, VariantEnd> run, Func<bool> canContinue)
{
    private const int HalvingTrialsMax = 48;

    private readonly int[] _all = [.. Enumerable.Range(0, faults.Count)];
    private readonly List<(int[] Faults, VariantEnd Result)> _trials = [([.. Enumerable.Range(0, faults.Count)], VariantEnd.FailsAlike)];
    private int[] _kept = [.. Enumerable.Range(0, faults.Count)];

    /// <summary>Whether a fault is of a frequent and usually harmless kind. Bisection then prefers the others.</summary>
    public Func<T, bool> IsMinor { get; init; } = static _ => false;

    /// <summary>The fewest faults with which a trial has failed in the same way.</summary>
    public IReadOnlyList<T> Kept => [.. _kept.Select(index => faults[index])];

    /// <summary>The position of a fault without which the run passes, although it has all others; null if none is known.</summary>
    public int? Deciding => Passing().Where(trial => trial.Length == _all.Length - 1)
        .Select(trial => (int?)_all.Except(trial).Single()).FirstOrDefault();

    /// <summary>The largest number of first faults with which the run has passed; null if it never has.</summary>
    public int? PassingPrefix => Passing().Where(static trial => trial is [] || trial[^1] == trial.Length - 1)
        .Max(static trial => (int?)trial.Length);

    /// <summary>Whether a trial with this fault fails in the same way, and the same trial without it does not.</summary>
    public bool IsNeeded(T fault) => _trials.Exists(with => with.Result == VariantEnd.FailsAlike
        && Array.FindAll(with.Faults, index => !Equals(faults[index], fault)) is var fewer
        && Known(fewer) is VariantEnd.Passes or VariantEnd.FailsOtherwise);

    public VariantEnd TryWithoutAny() => Try([]);

    /// <summary>Runs a trial with all faults but these. <see cref="Kept"/> may change.</summary>
    public VariantEnd TryWithout(IReadOnlyList<T> some) => Try(Array.FindAll(_all, index => !some.Contains(faults[index])));

    /// <summary>Searches for a passing run that differs little. Each trial omits one fault, or all from one on.</summary>
    /// <param name="suspect">The position of the fault that is tried first.</param>
    public void FindDeciding(int suspect)
    {
        if (TryWithoutAny() == VariantEnd.FailsAlike || Deciding is not null || PassesWithout(suspect))
        {
            return;
        }

        PassesWithout(FindLastNeeded(static trial => trial != VariantEnd.Passes));

        bool PassesWithout(int fault) => Try([.. _all.Where(index => index != fault)]) == VariantEnd.Passes;
    }

    /// <summary>Removes the faults after the last needed one, and then tries that one alone.</summary>
    public void RemoveLate()
    {
        if (TryWithoutAny() != VariantEnd.FailsAlike)
        {
            // A trial that exceeds its steps is more likely a hang than a pass.
            Try([FindLastNeeded(static trial => trial is VariantEnd.FailsAlike or VariantEnd.Unknown)]);
        }
    }

    /// <summary>Removes all faults of each kind, and then ever smaller parts of those that remain.</summary>
    public void RemoveEarly(Func<T, string> kindOf)
    {
        foreach (string kind in Kept.Select(kindOf).Distinct())
        {
            Try(Array.FindAll(_kept, index => kindOf(faults[index]) != kind));
        }

        int limit = _trials.Count + HalvingTrialsMax;
        Halving.Reduce(
            _kept, fewer => Try([.. fewer]) == VariantEnd.FailsAlike ? fewer : null, () => _trials.Count < limit && canContinue());
    }

    // The last fault is the likeliest, because a run ends at its violation.
    private int FindLastNeeded(Func<VariantEnd, bool> countsAsFailing)
    {
        (int passing, int failing) = (0, _all.Length);
        for (int count = Array.FindLastIndex(_all, index => !IsMinor(faults[index])); failing - passing > 1 && canContinue();)
        {
            count = count > passing && count < failing ? count : Between(passing, failing);
            (passing, failing) = countsAsFailing(Try(_all[..count])) ? (passing, count) : (count, failing);
        }

        return failing - 1;
    }

    /// <summary>Divides the major faults in halves. The last one that remains is separated from the minor ones that follow it.</summary>
    private int Between(int passing, int failing)
    {
        int[] major = Array.FindAll(_all[(passing + 1)..failing], index => !IsMinor(faults[index]));
        return major.Length > 0 ? major[major.Length / 2] : IsMinor(faults[passing]) ? (passing + failing) / 2 : passing + 1;
    }

    private IEnumerable<int[]> Passing() => from trial in _trials where trial.Result == VariantEnd.Passes select trial.Faults;

    private VariantEnd? Known(int[] some) =>
        _trials.FindIndex(trial => trial.Faults.AsSpan().SequenceEqual(some)) is >= 0 and var place ? _trials[place].Result : null;

    private VariantEnd Try(int[] some)
    {
        if (Known(some) is { } known)
        {
            return known;
        }

        VariantEnd result = canContinue() ? run([.. some.Select(index => faults[index])]) : VariantEnd.Unknown;
        _trials.Add((some, result));
        _kept = result == VariantEnd.FailsAlike && some.Length < _kept.Length ? some : _kept;
        return result;
    }
}
