// Counts the pairs seen in exactly one run and in exactly two. From these, the Good-Turing estimator gives the probability that another run
// covers a new pair (Good 1953; for fuzzing: Böhme, STADS, TOSEM 2018), and Chao's estimator gives a lower bound for the unseen pairs (Chao
// 1987). Both assume independent runs, so only fresh runs are counted, not variants.

namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>Counts in how many fresh runs each pair was seen. Not thread-safe.</summary>
internal sealed class PairCensus
{
    private readonly Dictionary<ushort, long> _runsOf = [];
    private long _once;
    private long _twice;

    public long Runs { get; private set; }

    public int Pairs => _runsOf.Count;

    /// <summary>
    /// The probability that another fresh run covers a new pair: at most about the number of pairs seen once, divided by the number of
    /// runs.
    /// </summary>
    public double NewChance => Runs == 0 ? 1 : Math.Min(1, (double)_once / Runs);

    /// <summary>A lower bound for the number of pairs that fresh runs can cover but have not yet.</summary>
    public double UnseenLeast => _twice == 0 ? _once * (_once - 1) / 2.0 : (double)_once * _once / (2 * _twice);

    public void Add(IReadOnlyList<ushort> pairs)
    {
        Runs++;
        foreach (ushort pair in pairs)
        {
            long runs = _runsOf.GetValueOrDefault(pair) + 1;
            _runsOf[pair] = runs;
            _once += runs == 1 ? 1 : runs == 2 ? -1 : 0;
            _twice += runs == 2 ? 1 : runs == 3 ? -1 : 0;
        }
    }
}
