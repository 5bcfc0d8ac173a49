using SimGraph.Replication.Node;

namespace SimGraph.Properties;

/// <summary>
/// When the database promises to elect a leader. A node cannot tell a torn write from damage, so until a leader has repaired its log, its
/// vote counts only in a unanimous election. <see cref="CutLogCheck"/> fails a run in which anything but such a fault has cut a log.
/// </summary>
internal static class ElectionRule
{
    /// <param name="present">The voters that are healthy and connected; null for one that is about to start.</param>
    /// <param name="voters">The number of all voters.</param>
    public static bool CanElect(ReplicaNode?[] present, int voters) =>
        present.Length == voters || present.Count(static node => node?.Status.UncertainTerm is null or 0) > voters / 2;

    /// <summary>Whether a node has started, and its vote counts although another voter is down.</summary>
    public static bool HasFullVote(ReplicaNode? node) => node?.Status is { Membership: not null, UncertainTerm: 0 };
}
