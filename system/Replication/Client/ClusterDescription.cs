using SimGraph.Cluster.Consensus;

namespace SimGraph.Replication.Client;

/// <summary>The membership of a cluster.</summary>
/// <param name="Index">Index of the log entry that holds the membership; 0 for the initial membership.</param>
/// <param name="Membership">The voters and learners.</param>
public sealed record ClusterDescription(ulong Index, Membership Membership)
{
    /// <summary>
    /// The leader, in a result of <see cref="ClusterAdministrator.DescribeAsync"/>; null otherwise, because the response to a change may
    /// come from a former leader.
    /// </summary>
    public NodeId? Leader { get; init; }
}
