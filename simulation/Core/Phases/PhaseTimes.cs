namespace SimGraph.Simulation.Phases;

/// <summary>How long the phases of a run take, in virtual time.</summary>
/// <param name="Faults">How long faults go on.</param>
/// <param name="Recovery">How long the system may take for anything once everything has healed.</param>
/// <param name="Stop">How long a program may take to stop.</param>
public sealed record PhaseTimes(TimeSpan Faults, TimeSpan Recovery, TimeSpan Stop);
