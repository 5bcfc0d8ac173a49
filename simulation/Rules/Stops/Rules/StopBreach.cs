using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>What a rule has found. It has no rank yet.</summary>
/// <param name="Title">Names the work and the stop.</param>
/// <param name="Work">The work that has broken the rule; null if none is known.</param>
/// <param name="Repair">One sentence.</param>
internal sealed record StopBreach(string Title, ObservedWork? Work, string Repair);
