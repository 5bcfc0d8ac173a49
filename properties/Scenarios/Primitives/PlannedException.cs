namespace SimGraph.Properties.Primitives;

/// <summary>A failure that the workload injects.</summary>
internal sealed class PlannedException() : Exception("planned");
