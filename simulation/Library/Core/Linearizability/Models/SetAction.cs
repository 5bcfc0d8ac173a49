namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>An operation on one element of a set.</summary>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Key">The key of the set; null if there is only one.</param>
/// <param name="Element">The element.</param>
/// <param name="Count">How often the answer lists the element; null for a write, and without an answer.</param>
internal sealed record SetAction(SetActionKind Kind, string? Key, string Element, int? Count);
