using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Services;

/// <summary>
/// A planned fault of the machine with the index <c>Service</c>. <c>At</c> counts from the end of <see cref="ServicePlan.Incident"/>. A
/// fault of a link affects the link to the next service.
/// </summary>
internal sealed record ServiceFault(MachineFaultKind Kind, int Service, TimeSpan At, TimeSpan Duration);
