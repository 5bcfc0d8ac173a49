namespace SimGraph.Hosting.Services;

/// <summary>One planned fault.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Service">Index of the machine.</param>
/// <param name="At">Counted from the end of <see cref="ServicePlan.Incident"/>.</param>
/// <param name="Duration">Of a fault that lasts.</param>
internal sealed record ServiceFault(ServiceFaultKind Kind, int Service, TimeSpan At, TimeSpan Duration);
