using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

// A read is checked for its result, and for the evidence that the leader had. Most reads without evidence have the right result by luck.
internal sealed partial class ProtocolChecker
{
    private const string ReadRule = "a leader confirms a read only after it has committed an entry of its own "
        + "term, and a majority has answered a heartbeat that was sent after the read began.";

    /// <summary>Called when a lease read is granted.</summary>
    public void OnLeaseRead(CoreNode node, ulong index)
    {
        LeaseReads++;
        if (index < CommittedIndex)
        {
            Fail("a stale lease read", $"n{node.Id} reads by lease at entry {index}, before {DescribeCommitted(CommittedIndex)}");
        }

        if (node.Core!.Term < _newestLeaderTerm)
        {
            Fail(
                "a lease outlives the election of another leader",
                $"n{node.Id} reads by lease, although n{_leaders[_newestLeaderTerm]} is the leader of term {_newestLeaderTerm}",
                "a lease ends before another leader can be elected, even if the clocks drift apart as far as their bound allows.");
        }

        if (node.Evidence.HasSentTimeoutNow)
        {
            Fail(
                "a lease after a transfer", $"n{node.Id} reads by lease, although it has asked another node to take over",
                "that request may arrive at any later time, and releases the voters from their promises.");
        }

        int bound = 0;
        foreach (Member voter in node.Core.Membership.Voters)
        {
            // A member that has lost its disk never votes again.
            CoreNode other = nodes[voter.Id.Value - 1];
            bound += other == node || !other.Is(voter) || other.Promises.BoundTicks(other.Core) > 0 ? 1 : 0;
        }

        if (bound <= node.Core.Membership.Voters.Length / 2)
        {
            Fail(
                "a lease outlives the promises of its voters",
                $"n{node.Id} reads by lease, although only {bound} of {node.Core.Membership.Voters.Length} voters must still refuse a vote",
                "a lease ends before the voters that have renewed it may vote again.");
        }
    }

    private void CheckReads(CoreNode node, Ready ready)
    {
        for (int i = 0; i < ready.Reads.Count; i++)
        {
            UnconfirmedRead? read = node.Evidence.EndRead(ready.Reads[i].Context);
            Require(read is not null, node, "a read is confirmed that nobody waits for");
            CheckRead(node, read!.Value, ready.Reads[i].Index);
            ReadsConfirmed++;
        }

        for (int i = 0; i < ready.FailedReads.Count; i++)
        {
            Require(node.Evidence.EndRead(ready.FailedReads[i]) is not null, node, "a read fails that nobody waits for");
            ReadsFailed++;
        }
    }

    private void CheckRead(CoreNode node, UnconfirmedRead read, ulong index)
    {
        if (index < read.Required)
        {
            Fail(
                "a stale read", $"n{node.Id} confirms a read at entry {index}, which began after {DescribeCommitted(read.Required)}",
                ReadRule);
        }

        if (index == 0 || (index <= CommittedIndex && Committed(index).Term < read.Term))
        {
            Fail(
                "a read is confirmed before the leader's first commit",
                $"n{node.Id} confirms a read at entry {index}, which is older than its term {read.Term}", ReadRule);
        }

        if (!read.HasQuorum)
        {
            Fail(
                "a read is confirmed without new responses of a quorum",
                $"n{node.Id} had sent heartbeats up to round {read.EarlierRound} before the read began, "
                    + "and no quorum has answered a later round",
                ReadRule);
        }
    }
}
