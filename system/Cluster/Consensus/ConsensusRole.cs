namespace SimGraph.Cluster.Consensus;

/// <summary>A node's role in its current term.</summary>
public enum ConsensusRole
{
    /// <summary>Accepts entries from a leader, or waits for a leader.</summary>
    Follower = 0,

    /// <summary>Checks whether it could win an election, without raising its term.</summary>
    PreCandidate = 1,

    /// <summary>Requests votes in a new term.</summary>
    Candidate = 2,

    /// <summary>Won the votes of a quorum in this term.</summary>
    Leader = 3,
}
