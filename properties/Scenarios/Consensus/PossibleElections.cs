using System.Numerics;
using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// The elections that could follow if all nodes restarted now. A node could win if a majority of the voters of its own membership have no
/// newer log. The rules are stated here again, so that a defect in the core cannot hide itself.
/// </summary>
internal sealed class PossibleElections
{
    private readonly List<Winner> _winners = [];

    public PossibleElections(CoreNode[] nodes)
    {
        (LogPosition Last, Membership Membership)[] disks = Array.ConvertAll(nodes, static node => node.Recoverable());
        for (int i = 0; i < nodes.Length; i++)
        {
            (LogPosition last, Membership membership) = disks[i];
            uint supporters = 0;
            uint withFullVote = 0;
            foreach (Member voter in membership.Voters)
            {
                int slot = voter.Id.Value - 1;
                LogPosition other = disks[slot].Last;
                bool grants = nodes[slot].Is(voter) && (other.Term != last.Term ? other.Term < last.Term : other.Index <= last.Index);
                supporters |= grants ? Bit(nodes[slot]) : 0;
                withFullVote |= nodes[slot].HasFullVoteFor(last) ? Bit(nodes[slot]) : 0;
            }

            bool isUnanimous = BitOperations.PopCount(supporters) == membership.Voters.Length;
            supporters &= isUnanimous ? supporters : withFullVote;
            var candidate = new Winner(nodes[i], membership, supporters);
            if (candidate.WinsWith(supporters)
                && FoldersAllow(nodes, membership, mayCampaign: last.Index > 0, candidate.IsSupportedBy, static _ => true))
            {
                _winners.Add(candidate);
            }
        }
    }

    /// <summary>
    /// The rules for empty folders: one campaigns only on an order, which no restart repeats, and a voter without a recorded folder counts
    /// only if all voters agree. A candidate need not wait for a voter that it has seen on a wiped disk.
    /// </summary>
    public static bool FoldersAllow(
        CoreNode[] nodes, Membership membership, bool mayCampaign, Func<CoreNode, bool> grants, Func<CoreNode, bool> isSeen)
    {
        if (nodes[0].Folder == 0)
        {
            return true;
        }

        int quorum = (membership.Voters.Length / 2) + 1;
        bool hasRecordedQuorum = membership.Voters.Count(voter => voter.Incarnation != 0 && grants(NodeOf(voter))) >= quorum;
        return mayCampaign && (!membership.Cluster.IsKnown || hasRecordedQuorum || membership.Voters.All(IsAccountedFor));

        CoreNode NodeOf(Member voter) => nodes[voter.Id.Value - 1];

        bool IsAccountedFor(Member voter) =>
            NodeOf(voter) is var node && (grants(node) || (node.IsWiped && !node.Is(voter) && isSeen(node)));
    }

    /// <summary>Describes a possible winner that lacks the entry; null if there is none.</summary>
    public string? WinnerWithout(LogEntry entry)
    {
        foreach (Winner winner in _winners)
        {
            if (!winner.Node.IsDurable(entry.Index, entry.Term))
            {
                return winner.Describe(winner.Supporters);
            }
        }

        return null;
    }

    /// <summary>Describes two nodes that could win without sharing a voter; null if there are none.</summary>
    public string? DisjointWinners()
    {
        for (int i = 0; i < _winners.Count; i++)
        {
            for (int j = 0; j < i; j++)
            {
                // A candidate does not vote for its rival.
                (Winner one, Winner other) = (_winners[j], _winners[i]);
                uint first = one.Supporters & ~Bit(other.Node);
                uint second = other.Supporters & ~Bit(one.Node);
                if (one.WinsWith(first) && other.WinsWith(second) && BitOperations.PopCount(first | second) >= one.Quorum + other.Quorum)
                {
                    return $"{one.Describe(first)}, and {other.Describe(second)}; no voter is needed by both";
                }
            }
        }

        return null;
    }

    private static uint Bit(CoreNode node) => 1u << node.Id.Value;

    /// <param name="Node">The candidate.</param>
    /// <param name="Membership">The newest membership on its disk.</param>
    /// <param name="Supporters">Bit i is set if node i could vote for it.</param>
    private readonly record struct Winner(CoreNode Node, Membership Membership, uint Supporters)
    {
        public int Quorum => (Membership.Voters.Length / 2) + 1;

        public bool IsSupportedBy(CoreNode voter) => (Supporters & Bit(voter)) != 0;

        public bool WinsWith(uint voters) => BitOperations.PopCount(voters) >= Quorum;

        public string Describe(uint voters) => $"n{Node.Id} needs {Quorum} votes and could get those of " + string.Join(
            ", ", Membership.Voters.Where(voter => ((voters >> voter.Id.Value) & 1) != 0).Select(static voter => $"n{voter.Id}"));
    }
}
