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
        foreach (RaceWarning race in races.OrderBy(static one => !one.HasBothStacks).DistinctBy(static one => one.Subject))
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

    private void Add(RaceWarning race, TRun run, int count)
    {
        (RaceWarning shown, TRun first, int runs) = _subjects.GetValueOrDefault(race.Subject, (race, run, 0));
        _subjects[race.Subject] = (race.HasBothStacks && !shown.HasBothStacks ? race : shown, first, runs + count);
    }
}
