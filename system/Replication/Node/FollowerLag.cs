using SimGraph.Cluster.Consensus;

namespace SimGraph.Replication.Node;

/// <summary>How far a follower lags, as far as its leader knows.</summary>
/// <param name="Follower">The voter or learner.</param>
/// <param name="Entries">
/// Entries of the leader's log that the follower is not known to hold durably. Right after an election that is all of them, until the
/// follower has responded.
/// </param>
/// <param name="Time">
/// How long ago, on the leader's monotonic clock, the leader's log ended where the follower's is now known to end; zero if the follower is
/// up to date. Measured from no earlier than the leader's election or the follower's addition, and too high by at most a round trip.
/// </param>
public readonly record struct FollowerLag(NodeId Follower, ulong Entries, TimeSpan Time);
