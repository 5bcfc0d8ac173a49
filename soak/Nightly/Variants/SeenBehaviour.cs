using SimGraph.Simulation.Trace;

namespace SimGraph.Soak.Nightly.Variants;

/// <summary>The pairs of events that the runs of a scenario have shown, and how often. Thread-safe.</summary>
internal sealed class SeenBehaviour
{
    private readonly Lock _gate = new();
    private readonly HashSet<int> _levels = [];
    private readonly List<ulong> _novel = [];

    public void Add(ulong seed, Coverage shown)
    {
        lock (_gate)
        {
            int before = _levels.Count;
            _levels.UnionWith(shown.Levels);
            if (_levels.Count > before)
            {
                _novel.Add(seed);
            }
        }
    }

    /// <summary>The seeds that have shown something new since the last call. Later ones have shown rarer things.</summary>
    public ulong[] TakeNovelSeeds()
    {
        lock (_gate)
        {
            ulong[] seeds = [.. _novel.TakeLast(Variant.CorpusMax)];
            _novel.Clear();
            return seeds;
        }
    }
}
