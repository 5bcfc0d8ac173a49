namespace SimGraph.Simulation.Choices;

/// <summary>A choice and its answer.</summary>
/// <param name="Site">What was chosen, such as <c>network.latency</c>.</param>
/// <param name="Machine">Index of the machine it was chosen for; 0 is the world.</param>
/// <param name="Ordinal">The number of earlier choices at this site for this machine.</param>
/// <param name="Bound">The exclusive upper bound of the answer.</param>
/// <param name="Value">The answer.</param>
internal sealed record MadeChoice(string Site, int Machine, ulong Ordinal, uint Bound, uint Value);
