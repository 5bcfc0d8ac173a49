namespace SimGraph.Rules.Coverage;

/// <summary>How trials with one kind of fault have ended.</summary>
/// <param name="Fault">The name of that kind.</param>
/// <param name="IsBackground">Whether it was injected into background work, which may have nothing to do with the route.</param>
/// <param name="Cause">The cause of their failure; null for a pass.</param>
internal sealed record TrialOutcome(string Fault, bool IsBackground, string? Cause);
