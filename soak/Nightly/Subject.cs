namespace SimGraph.Soak.Nightly;

/// <summary>What gets a share of a session's time.</summary>
internal sealed record Subject(string Scenario, string Profile, string Method);
