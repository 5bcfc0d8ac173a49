namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>The results of the variants tried from one branch point.</summary>
/// <param name="Choices">The number of choices kept from the original run.</param>
/// <param name="Escaped">The number of variants that did not fail in the same way.</param>
/// <param name="Tried">The number of variants tried.</param>
internal sealed record CauseTrial(long Choices, int Escaped, int Tried);
