using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Counts the runs that have each finding. Two assertions of one method are two findings.</summary>
internal sealed class FindingTally
{
    private readonly Dictionary<(string Name, string? Source), CountedFinding> _findings = [];

    public IReadOnlyList<CountedFinding> WorstFirst =>
        [.. _findings.Values.OrderBy(static one => (RunFindings.RankOf(one.First), one.Seed, one.Position))];

    public void Count(ulong seed, IEnumerable<Violation> ofRun)
    {
        foreach (Violation violation in ofRun.DistinctBy(KeyOf))
        {
            CountedFinding? known = _findings.GetValueOrDefault(KeyOf(violation));
            bool isWorse = known is null || RunFindings.RankOf(violation) < RunFindings.RankOf(known.First);
            _findings[KeyOf(violation)] = isWorse ? new(violation, seed, Runs: 1, known?.Position ?? _findings.Count)
                : known! with { Runs = known.Runs + 1 };
        }
    }

    private static (string Name, string? Source) KeyOf(Violation violation) =>
        (RunFindings.NameOf(violation), violation.Thrower?.Source);
}

/// <param name="First">Its violation in the first run that has it.</param>
/// <param name="Seed">The seed of that run.</param>
/// <param name="Runs">The number of runs that have it.</param>
/// <param name="Position">The number of findings before it.</param>
internal sealed record CountedFinding(Violation First, ulong Seed, long Runs, int Position);
