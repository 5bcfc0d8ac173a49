namespace SimGraph.Simulation.Phases;

/// <summary>How long the phases of a run take, in virtual time.</summary>
/// <param name="Faults">How long faults are injected.</param>
/// <param name="Recovery">The time limit of each recovery condition once everything has healed.</param>
/// <param name="Stop">How long a program may take to stop.</param>
public sealed record PhaseTimes(TimeSpan Faults, TimeSpan Recovery, TimeSpan Stop);
