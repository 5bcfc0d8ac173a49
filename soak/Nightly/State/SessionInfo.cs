namespace SimGraph.Soak.Nightly.State;

/// <summary>When a session began, which commit it tested, and whether it judged a change.</summary>
internal sealed record SessionInfo(string Id, DateTimeOffset Started, string Revision, bool IsChange);
