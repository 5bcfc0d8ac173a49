using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>A fault whose machines have been chosen. <c>Other</c> is the far end of a link; the kind defines <c>Amount</c>.</summary>
internal sealed record InjectedFault(MachineFaultKind Kind, Machine Machine, Machine Other, TimeSpan Duration, int Amount = 0);
