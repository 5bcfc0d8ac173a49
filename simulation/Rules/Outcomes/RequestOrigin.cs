namespace SimGraph.Rules.Outcomes;

/// <summary>Where a request can be observed again.</summary>
/// <param name="Tests">The names of the tests of a run. The last one sends it.</param>
/// <param name="Number">See <see cref="ObservedRequest.Number"/>.</param>
internal sealed record RequestOrigin(IReadOnlyList<string> Tests, int Number);
