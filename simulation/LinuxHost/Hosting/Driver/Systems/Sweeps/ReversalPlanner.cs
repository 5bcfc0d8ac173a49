using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Systems.Sweeps;

/// <summary>Repeats a run that has a new data race, once for each order of the two accesses.</summary>
/// <param name="others">Chooses all other sweeps; null if the profile has none.</param>
internal sealed class ReversalPlanner(ISweepPlanner? others) : ISweepPlanner
{
    // Further races are tried after later runs, so that many harmless ones do not hold up the seeds.
    private const int RacesPerRun = 4;

    private readonly HashSet<(string, string)> _tried = [];
    private readonly Dictionary<string, int> _ranks = new(StringComparer.Ordinal);

    public IReadOnlyList<RunCase> Add(RunDigest run)
    {
        HostedSweep sweep = run.Case.Swept is { } swept ? HostedSweep.Parse(swept) : new();
        if (sweep.ReversedRace is not null)
        {
            return [];
        }

        List<RunCase> due = [];
        for (int taken = 0; taken < RacesPerRun && run.Violation is null && Take(run.Result?.Races ?? []) is { } race; taken++)
        {
            string[][] orders = [[race.First.Place, race.Second.Place], [race.Second.Place, race.First.Place]];
            due.AddRange(orders.DistinctBy(static order => order[0])
                .Select(order => (sweep with { ListsCalls = false, ReversedRace = order, ReversedAt = race.At }).ToCase(run.Case.Seed)));
        }

        return [.. due, .. others?.Add(run) ?? []];
    }

    // One field can have many pairs of places, so the subjects take turns.
    private RaceWarning? Take(IReadOnlyList<RaceWarning> races)
    {
        RaceWarning? next = races.Where(race => !_tried.Contains(race.Pair)).MinBy(race => _ranks.GetValueOrDefault(race.Subject));
        if (next is not null)
        {
            _tried.Add(next.Pair);
            _ranks[next.Subject] = _ranks.GetValueOrDefault(next.Subject) + 1;
        }

        return next;
    }
}
