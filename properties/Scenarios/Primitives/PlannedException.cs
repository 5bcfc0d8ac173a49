namespace SimGraph.Properties.Primitives;

/// <summary>A failure that the trial injects.</summary>
internal sealed class PlannedException() : Exception("planned");
