using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

// Rules for the decisions of one node. Breaking one does harm only in rare schedules, so the decision itself is checked.
internal sealed partial class ProtocolChecker
{
    private void CheckVoteIsKept(CoreNode node, Ready ready)
    {
        if (ready.Hard is { } hard && hard.Term == node.DurableHard.Term && node.DurableHard.Vote is { } vote && hard.Vote != vote)
        {
            Fail(
                "a vote is withdrawn", $"n{node.Id} writes {RaftText.Of(hard)}, after it has voted for n{vote}",
                "a node keeps its vote until its term ends.");
        }
    }

    private void CheckMatches(CoreNode node)
    {
        foreach (CoreNode follower in node.Core!.Role == ConsensusRole.Leader ? nodes : [])
        {
            ulong acknowledged = node.Evidence.AcknowledgedBy(follower.Id);
            if (node.Core.MatchOf(follower.Id) is { } match && match > acknowledged)
            {
                Fail(
                    "a leader counts entries that a follower has not acknowledged",
                    $"n{node.Id} counts n{follower.Id} up to entry {match}, but has its acknowledgement only up to entry {acknowledged}",
                    "only an acknowledgement of the present term shows that a follower holds the leader's entries.");
            }
        }
    }

    /// <summary>A membership with which a leader begins its term changes nothing.</summary>
    private void CheckNewEntry(CoreNode leader, LogEntry entry, ulong previousTerm)
    {
        bool isChange = entry.Kind == LogEntryKind.Membership && previousTerm == entry.Term;
        if (isChange && (_committed.Count == 0 || _committed[^1].Term < entry.Term))
        {
            Fail(
                "a leader changes the membership before its first commit", $"n{leader.Id} appends {RaftText.Of([entry])}",
                "a leader commits an entry of its own term first, so that no change of an earlier leader can return.");
        }
    }

    private void CheckMembership(CoreNode idle)
    {
        Membership durable = idle.Recoverable().Membership;
        if (!idle.Core!.Membership.Equals(durable))
        {
            Fail(
                "a node follows another membership than its disk",
                $"n{idle.Id} follows {RaftText.Of(idle.Core.Membership)}, but its snapshot and its log have {RaftText.Of(durable)}",
                "a node follows the newest membership in its log, or else that of its snapshot.");
        }
    }
}
