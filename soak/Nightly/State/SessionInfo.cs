namespace SimGraph.Soak.Nightly.State;

/// <summary>When a session began, what it tested, and whether it judged a change.</summary>
/// <param name="Id">Its key in all tables.</param>
/// <param name="Started">When it began.</param>
/// <param name="Revision">The commit.</param>
/// <param name="Build">The <see cref="TestedBuild.Id"/>; empty for a session from before version 7 of the state.</param>
/// <param name="IsChange">Whether it had <c>--change</c>.</param>
internal sealed record SessionInfo(string Id, DateTimeOffset Started, string Revision, string Build, bool IsChange);
