namespace SimGraph.Simulation.Faults;

/// <summary>A row in the table of a swarm: faults that a run has or lacks together.</summary>
/// <param name="Name">Names its draws.</param>
/// <param name="Weight">Its share of the faults of a run that has it.</param>
/// <param name="Kinds">The kinds, of which a run has a subset.</param>
/// <param name="Events">The events at which they begin; null for the usual ones of each kind.</param>
internal sealed record SwarmRow(string Name, int Weight, IReadOnlyList<MachineFaultKind> Kinds, IReadOnlyList<string>? Events = null);
