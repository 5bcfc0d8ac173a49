namespace SimGraph.Cluster.Consensus;

/// <summary>What a <see cref="MembershipChange"/> does. Values are part of the wire format.</summary>
public enum MembershipChangeKind : byte
{
    /// <summary>Adds a node that receives the log but does not vote.</summary>
    AddLearner = 1,

    /// <summary>Gives a learner a vote.</summary>
    Promote = 2,

    /// <summary>Removes a voter or learner, which may be the leader.</summary>
    Remove = 3,

    /// <summary>Changes a member's address.</summary>
    Move = 4,
}
