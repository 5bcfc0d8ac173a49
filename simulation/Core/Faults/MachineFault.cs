namespace SimGraph.Simulation.Faults;

/// <summary>A line of the script.</summary>
/// <param name="At">When, since the run began.</param>
/// <param name="Kind">What.</param>
/// <param name="Machine">Ordinal of the machine, as <see cref="IFaultyMachines"/> has them.</param>
/// <param name="Other">Ordinal of the other machine of a link.</param>
/// <param name="Duration">How long.</param>
public sealed record MachineFault(TimeSpan At, MachineFaultKind Kind, int Machine, int Other, TimeSpan Duration);
