using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Counts the runs with a data race on each subject. Not thread-safe.</summary>
/// <typeparam name="TRun">What repeats a run.</typeparam>
internal sealed class RaceTally<TRun>
{
    private readonly SortedDictionary<string, (RaceWarning Race, TRun First, int Runs)> _subjects = new(StringComparer.Ordinal);

    /// <summary>For each subject: its most complete report, the first run with such a race, and the number of those runs.</summary>
    public IReadOnlyList<(RaceWarning Race, TRun First, int Runs)> Groups => [.. _subjects.Values];

    public void Count(TRun run, IReadOnlyList<RaceWarning> races)
    {
        IEnumerable<RaceWarning> reported = races.Where(static one => one.Kind != RaceKind.LockOrder);
        foreach (RaceWarning race in reported.OrderBy(RankOf).DistinctBy(static one => one.Subject))
        {
            Add(race, run, 1);
        }
    }

    public void Include(RaceTally<TRun> later)
    {
        foreach ((RaceWarning race, TRun first, int runs) in later.Groups)
        {
            Add(race, first, runs);
        }
    }

    private static (RaceKind, bool) RankOf(RaceWarning race) => (race.Kind, !race.HasBothStacks);

    private void Add(RaceWarning race, TRun run, int count)
    {
        (RaceWarning shown, TRun first, int runs) = _subjects.GetValueOrDefault(race.Subject, (race, run, 0));
        _subjects[race.Subject] = (RankOf(race).CompareTo(RankOf(shown)) < 0 ? race : shown, first, runs + count);
    }
}
