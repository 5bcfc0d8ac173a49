namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Scripts of several steps, each of which waits until the logs of the cluster are in a certain state.</summary>
public enum ManeuverKind
{
    /// <summary>
    /// Cut the leader off from its peers, but not from its clients, until a new leader has committed an entry. Then crash the new leader
    /// and reconnect the old one, whose log is older but may be longer.
    /// </summary>
    FormerLeaderReturns,

    /// <summary>
    /// Let two leaders alternate, each with entries that only it holds. The first replicates its old entries, but none of its new term,
    /// before the second returns (figure 8 of the Raft paper).
    /// </summary>
    LeadersAlternate,

    /// <summary>
    /// Slow the leader's clock to a tenth and cut it off from its peers, but not from its clients. It does not notice that another node
    /// leads. This exceeds the drift bound of leases, so it is used only without them.
    /// </summary>
    SlowLeaderStays,

    /// <summary>
    /// Leave the leader only the followers that its quorum needs, stall the disk of one until entries wait for it, and stop that follower
    /// gracefully. Its last acknowledgements then decide the commit.
    /// </summary>
    FollowerStopsWhileItWrites,

    /// <summary>Stop the leader gracefully. A successor must commit an entry before an election timeout has passed.</summary>
    /// <remarks>The number of a kind is part of a run's hash.</remarks>
    LeaderStops = 6,

    /// <summary>Like <see cref="LeaderStops"/>, but the follower with the longest log loses its power at the same moment.</summary>
    LeaderStopsAsFollowerFails,

    /// <summary>
    /// Stall the leader's disk until a third leader is elected, and stop the second gracefully once it has committed an entry. The first
    /// leader then finds the writes of its clients and the messages of two later terms in its queue, and handles them all in one turn.
    /// </summary>
    LeaderMissesTwoTerms,
}
