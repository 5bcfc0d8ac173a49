// An empty data folder cannot tell whether it is new, or has replaced a lost one. These rules keep empty folders from creating a second
// cluster, or from electing a leader that lacks committed entries. They apply only where incarnations are tracked.
//
//   - An empty folder campaigns only while an operator tells it to found a cluster, and while it knows of no node that belongs to one.
//   - A voter whose folder the membership does not record may have had another folder, whose acknowledgements are gone. So it helps to
//     elect a leader, and to commit the first entry of a term, only if all voters take part. That entry rules out a later leader with
//     another record of the same voter.
//
// A voter that runs on an empty folder instead of its recorded one is not waited for, because it will never hold anything that it held.
// docs/database/consensus.md has the argument.

namespace SimGraph.Cluster.Consensus;

public sealed partial class ConsensusCore
{
    /// <summary>Set by the owner while another node has shown a data folder that belongs to a cluster.</summary>
    public bool KnowsExistingCluster { get; set; }

    /// <summary>Set by the owner for as long as an operator asks this node to found a cluster.</summary>
    public bool IsToldToFound { get; set; }

    private bool TracksFolders => _options.Incarnation != 0;

    private bool IsEmptyFolder => TracksFolders && _log.Last.Index == 0;

    private bool MustWaitForCluster => IsEmptyFolder && (KnowsExistingCluster || !IsToldToFound);

    /// <summary>Campaigns at once if this node may found a cluster, so that the operator need not wait for an election timeout.</summary>
    public void BeginFounding()
    {
        if (IsEmptyFolder && MayCampaign && _voterCount > 1 && Role != ConsensusRole.Candidate)
        {
            BeginPreVote();
        }
    }

    /// <summary>Reports the incarnation of the empty data folder on which a member runs now; 0 if that is not known to be so.</summary>
    public void ReportEmptyFolder(NodeId member, ulong incarnation)
    {
        if (SlotOf(member) is >= 0 and var slot && _progress[slot].EmptyFolder != incarnation)
        {
            _progress[slot].EmptyFolder = incarnation;
            if (Role == ConsensusRole.Leader)
            {
                AdvanceCommit();
            }
        }
    }

    /// <summary>An empty folder votes to create a cluster, or in a cluster that records folders. A restored one does not yet.</summary>
    private bool MayVoteFor(ConsensusMessage request) =>
        !IsEmptyFolder || (request.Previous.Index == 0 ? !KnowsExistingCluster : new ClusterUid(request.Cluster, false).IsKnown);

    /// <summary>Whether a quorum may elect a leader, or commit the first entry of a term, by the rules above.</summary>
    /// <param name="takesPart">Whether the member in a slot is in the quorum.</param>
    /// <param name="isCertain">Whether it is, and cannot have lost entries to a cut of its log.</param>
    private bool MayDecide(Func<int, bool> takesPart, Func<int, bool> isCertain)
    {
        return !Membership.Cluster.IsKnown
            || Membership.Voters.Count(voter => voter.Incarnation != 0 && isCertain(SlotOf(voter.Id))) >= Quorum.Size(_voterCount)
            || !Membership.Voters.Any(voter => IsMissing(voter.Id));

        bool IsMissing(NodeId voter) => !takesPart(SlotOf(voter)) && !_progress[SlotOf(voter)].HasLostFolder;
    }

    private bool HoldsTermStart(int slot) => (slot == _self ? _log.DurableIndex : _progress[slot].Match) >= _termStartIndex;
}
