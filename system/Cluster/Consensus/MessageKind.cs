namespace SimGraph.Cluster.Consensus;

/// <summary>The type of a <see cref="ConsensusMessage"/>. Values are part of the wire format.</summary>
public enum MessageKind : byte
{
    /// <summary>Checks whether the receiver would vote for the sender in a future term.</summary>
    PreVoteRequest = 1,

    PreVoteResponse = 2,

    /// <summary>Requests a vote in the message's term.</summary>
    VoteRequest = 3,

    VoteResponse = 4,

    /// <summary>Carries zero or more entries that follow a position.</summary>
    AppendRequest = 5,

    /// <summary>
    /// The response to <see cref="AppendRequest"/>, to <see cref="InstallSnapshot"/>, and to any message from a leader with a stale term.
    /// </summary>
    AppendResponse = 6,

    /// <summary>Asserts leadership and carries the commit index.</summary>
    Heartbeat = 7,

    HeartbeatResponse = 8,

    /// <summary>Restarts the receiver's log after a snapshot. The snapshot data is sent separately.</summary>
    InstallSnapshot = 9,

    /// <summary>Makes an up-to-date voter campaign at once, without a pre-vote, to take over the leadership.</summary>
    TimeoutNow = 10,
}
