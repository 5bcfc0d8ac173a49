using SimGraph.Simulation.Exploration.Sweeps;

namespace SimGraph.Simulation.Exploration;

/// <summary>Consecutive seeds, and the sweeps that a planner derives from their runs.</summary>
internal sealed class SeedSource(ulong fromSeed, ISweepPlanner? planner) : ICaseSource
{
    private UInt128 _next = fromSeed;
    private long _sweeps;

    public Func<ulong, RunCase> CaseOf { get; init; } = static seed => new RunCase(seed);

    public RunCase? Next() => _next <= ulong.MaxValue ? CaseOf((ulong)_next++) : null;

    public IReadOnlyList<RunCase> Observe(RunDigest run) => planner?.Add(run) is [_, ..] due ? [.. due.Select(Labelled)] : [];

    private RunCase Labelled(RunCase sweep) => sweep with { Label = sweep.Label ?? FormattableString.Invariant($"sweep-{++_sweeps}") };
}
