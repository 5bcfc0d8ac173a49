namespace SimGraph.Cluster.Consensus;

/// <summary>A leader's response to a <see cref="MembershipChange"/>. Only <see cref="Begun"/> appends to the log.</summary>
public enum MembershipDecision
{
    /// <summary>The change is in the log and in force; it is complete when its entry is committed.</summary>
    Begun = 0,

    /// <summary>This node does not lead, or is about to hand its leadership over.</summary>
    NotLeader,

    /// <summary>The previous change is not committed yet, or no entry of this leader's term is. Retry soon.</summary>
    NotYet,

    /// <summary>The learner lags by more than one append, or has been silent for too long. Retry when it has caught up.</summary>
    NotCaughtUp,

    /// <summary>Nothing would change: the node is already added, promoted, moved or removed.</summary>
    NoChange,

    /// <summary>The node to promote or move is not a member.</summary>
    Unknown,

    /// <summary>The last voter cannot be removed.</summary>
    LastVoter,

    /// <summary>There is no room for another member.</summary>
    Full,

    /// <summary>The voters that answer would be no quorum after the change, so it could be neither committed nor undone.</summary>
    WouldLoseQuorum,

    /// <summary>Too few of the voters that remain after the change have acknowledged a recent entry. Retry soon.</summary>
    QuorumUnconfirmed,
}
