// A node whose log was cut after a crash cannot know whether the bad tail was a torn write, or acknowledged entries that were damaged
// later (see TailCut). It has lost at most commands: its term, its vote, its memberships and the first entry of each term are intact.
//
//   - It begins a new term, because the leader of the old one may remember acknowledgements that are no longer true.
//   - Until it holds an entry of a later term than the cut, it cannot tell whether a candidate lacks a committed entry. Its vote is then
//     "uncertain", and counts only in a unanimous election. Unless a majority is damaged, some voter still holds each committed entry, and
//     refuses a candidate without it. So a cluster recovers by itself even if a power loss tears the logs of all nodes.
//
// A node whose folder has returned to an older copy learns that from a heartbeat, which calls an entry committed that the node has
// acknowledged and no longer holds. That counts as a cut in the leader's term. If such a node leads before it is told, as a former
// sole voter does at once, two histories exist. No node can tell which one to keep, so one that sees both ends (HasDiverged).
//
// docs/database/consensus.md has the argument.

using SimGraph.Runtime;
using SimGraph.Storage;
using SimGraph.Storage.Log;

namespace SimGraph.Cluster.Consensus;

public sealed partial class ConsensusCore
{
    private ulong _cutTerm;
    private ulong _termBegunAfterCut;
    private ulong _lossToRecord;

    // The last term that this process has led. A leader holds every entry of its term that is committed.
    private ulong _ledTerm;

    /// <summary>The term whose last entries this node may have acknowledged and lost; 0 if there is none.</summary>
    public ulong UncertainTerm => _cutTerm >= _log.Last.Term ? _cutTerm : 0;

    /// <summary>True once the core has thrown because another member contradicts its history. The owner should record that.</summary>
    public bool HasDiverged { get; private set; }

    /// <summary>The memberships of the lost terms are gone too, so the node may even take itself for the only voter.</summary>
    private bool HasLostTerms => _cutTerm > _log.Last.Term;

    private bool LeadsAlone =>
        Role == ConsensusRole.Leader && _voterCount == 1 && IsVoter && CommitIndex >= Math.Max(_termStartIndex, MembershipIndex);

    /// <summary>Returns true if a heartbeat shows that this node has lost entries, and then leaves the leader's term.</summary>
    private bool NoticesLoss(ConsensusMessage heartbeat)
    {
        bool isReplaced = heartbeat.HintTerm != 0 && _log.TryGetTerm(heartbeat.Commit, out ulong term) && term != heartbeat.HintTerm;
        if (heartbeat.Commit <= _log.Last.Index && !isReplaced)
        {
            return false;
        }

        _probes.Reachable("raft.loss-noticed");
        _cutTerm = _lossToRecord = Term;
        BecomeFollower(Term + 1);
        _termBegunAfterCut = Term;
        AnswerStaleTerm(heartbeat);
        return true;
    }

    private void RequireOneHistory(bool holds, string invariant)
    {
        if (!holds)
        {
            HasDiverged = true;
            throw new InvariantViolationException(
                $"{invariant} [this node and another member have different histories, as after a start on an older copy of a folder]. "
                    + DamageAdvice.Text);
        }
    }

    private void RestoreCut(TailCut cut)
    {
        _cutTerm = cut.Term;
        if (cut.NeedsNewTerm && Term > 0)
        {
            _probes.Reachable("raft.term-begun-after-cut");
            _hard = new HardState(Math.Max(Term, cut.Term) + 1, null);
            _termBegunAfterCut = Term;
        }
    }

    /// <summary>Whether a voter with this <see cref="UncertainTerm"/> may have lost a committed entry that this candidate lacks.</summary>
    private bool IsUncertain(ulong cutTerm) => cutTerm > _ledTerm && cutTerm >= _log.Last.Term;

    /// <summary>
    /// A leader whose term ends only because of a follower's cut campaigns at once, as in a transfer to itself. Otherwise each torn write
    /// of a follower would stop the cluster for an election timeout.
    /// </summary>
    private bool TryRenewLeadership(ConsensusMessage response)
    {
        bool isAskedToRenew = response.Transfer && response.Term == Term + 1;
        if (!isAskedToRenew || Role != ConsensusRole.Leader)
        {
            return false;
        }

        BecomeFollower(Term);
        BeginElection(transfer: true);
        return true;
    }
}
