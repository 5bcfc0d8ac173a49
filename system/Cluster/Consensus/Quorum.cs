// Majority arithmetic, in one place. Raft's safety rests on the fact that any two quorums of the same voters share a member (dissertation
// section 3.4).

namespace SimGraph.Cluster.Consensus;

/// <summary>Pure functions over majorities.</summary>
public static class Quorum
{
    /// <summary>The size of a quorum of <paramref name="voters"/> members.</summary>
    public static int Size(int voters)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(voters, 1);
        return (voters / 2) + 1;
    }

    /// <summary>
    /// The highest index that a quorum has reached. Sorts <paramref name="matches"/> (one value for each voter) in place.
    /// </summary>
    public static ulong ReachedIndex(Span<ulong> matches)
    {
        int quorum = Size(matches.Length);
        matches.Sort();
        return matches[matches.Length - quorum];
    }

    /// <summary>The outcome of a ballot with the given numbers of granted and rejected votes.</summary>
    public static VoteOutcome Outcome(int voters, int granted, int rejected)
    {
        int quorum = Size(voters);
        if (granted >= quorum)
        {
            return VoteOutcome.Won;
        }

        return voters - rejected < quorum ? VoteOutcome.Lost : VoteOutcome.Pending;
    }
}
