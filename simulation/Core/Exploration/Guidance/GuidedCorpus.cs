using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>Keeps the runs that reached new coverage, for <c>guide</c> and for the guided turns of <c>soak</c>.</summary>
internal sealed class GuidedCorpus(int capacity)
{
    private readonly HashSet<int> _levels = [];
    private readonly List<Entry> _entries = [];

    public int Count => _entries.Count;

    /// <summary>Derives a run from a kept one: its plan with a new seed, or its plan crossed with a fresh or another kept plan.</summary>
    public static FailingCase Vary(Func<FailingCase> choose, Func<ulong, FailingCase> fresh, ulong seed, PlanChoices draws)
    {
        FailingCase kept = choose();
        return draws.Draw("variant", 3) switch
        {
            0 => kept with { Seed = seed },
            1 => kept with { Plan = PlanCrossing.Cross(kept.Plan, fresh(seed).Plan, draws) },
            _ => kept with { Seed = seed, Plan = PlanCrossing.Cross(kept.Plan, choose().Plan, draws) },
        };
    }

    /// <summary>Keeps a run if it passed, and reached a level of coverage that no earlier run reached.</summary>
    public void Offer(RunDigest run)
    {
        if (run is not { Result: not null, Case: { Coverage: { } coverage, Plan: { } plan } })
        {
            return;
        }

        int before = _levels.Count;
        _levels.UnionWith(coverage.Levels);
        if (run.Violation is not null || _levels.Count == before)
        {
            return;
        }

        if (_entries.Count == capacity)
        {
            // Evicts the oldest of the entries that were chosen most often.
            _entries.Remove(_entries.MaxBy(static entry => entry.Chosen)!);
        }

        _entries.Add(new Entry(FailingCase.Of(run.Case.Seed, plan)));
    }

    /// <summary>Draws two entries, and returns the one that was chosen less often. The corpus must not be empty.</summary>
    public FailingCase Choose(PlanChoices draws)
    {
        Entry first = _entries[draws.Draw("corpus", _entries.Count)];
        Entry second = _entries[draws.Draw("corpus", _entries.Count)];
        Entry chosen = second.Chosen < first.Chosen ? second : first;
        chosen.Chosen++;
        return chosen.Case;
    }

    /// <summary>Removes all entries and returns their seeds, oldest first. Their coverage still counts as reached.</summary>
    public ulong[] TakeSeeds()
    {
        ulong[] seeds = [.. _entries.Select(static entry => entry.Case.Seed)];
        _entries.Clear();
        return seeds;
    }

    private sealed class Entry(FailingCase run)
    {
        public FailingCase Case => run;

        public int Chosen { get; set; }
    }
}
