namespace SimGraph.Cluster.Consensus;

/// <summary>One change of the membership.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Member">The affected member. For an existing member only the id is used, plus the address for a move.</param>
public readonly record struct MembershipChange(MembershipChangeKind Kind, Member Member)
{
    /// <summary>Whether to make the change even if the voters that answer are no quorum afterwards.</summary>
    public bool IsForced { get; init; }

    /// <summary>For a promotion, the entry that one append must bring the learner to; null for the current commit index.</summary>
    public ulong? CatchUpIndex { get; init; }

    /// <summary>Adds a node as a learner.</summary>
    public static MembershipChange Add(Member member) => new(MembershipChangeKind.AddLearner, member);

    /// <summary>Makes a learner a voter.</summary>
    public static MembershipChange Promote(NodeId id) => new(MembershipChangeKind.Promote, new Member(id, string.Empty));

    /// <summary>Changes a member's address.</summary>
    public static MembershipChange Move(NodeId id, string address) => new(MembershipChangeKind.Move, new Member(id, address));

    /// <summary>Removes a voter or learner.</summary>
    public static MembershipChange Remove(NodeId id) => new(MembershipChangeKind.Remove, new Member(id, string.Empty));
}
