namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>
/// Marks a plan property that defines the system under test rather than the workload or faults, or that is valid only together with
/// others. Shrinking leaves it unchanged.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class KeptInShrinkingAttribute : Attribute;
