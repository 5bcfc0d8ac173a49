namespace SimGraph.Cluster.Discovery;

/// <summary>A change in the member table.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Record">The affected member. For a fenced member, the refused process; if this node is fenced, its rival, if known.</param>
/// <param name="Reason">Why a process was refused; empty for other events.</param>
public sealed record MemberEvent(MemberEventKind Kind, MemberRecord Record, string Reason = "");
