namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>An operation on a key.</summary>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Key">The key.</param>
/// <param name="Text">The value that was read, put or appended.</param>
/// <param name="Outcome">The outcome, which is never a refusal.</param>
internal sealed record KeyValueAction(KeyValueActionKind Kind, string Key, string Text, Outcome Outcome);
