// Checks that an acknowledgement's promise holds when it is sent: the entry is on the leader's disk, or committed, or committed and on the
// disk of every member. In the last case the leader's membership must be committed too, or the set of members is undefined. Disk contents
// are known from the nodes' reports of durable writes. A machine that is destroyed later does not break the promise.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Checkers;

internal sealed class AcknowledgementChecker(ICheckedWorld world, CommitChecker commits, DurableLogs logs, FollowedMemberships memberships)
{
    /// <summary>Called for every write that a node acknowledges at the level <c>All</c>.</summary>
    public Action<LogPosition>? AcknowledgedByAll { get; set; }

    /// <summary>Called just before a node acknowledges a write to its client.</summary>
    public void Acknowledged(NodeId node, LogPosition position, WriteAcknowledgement acknowledgement)
    {
        world.Count($"acknowledged.{acknowledgement}");
        if (acknowledgement == WriteAcknowledgement.Asynchronous)
        {
            if (!logs.Holds(node, position))
            {
                Fail(
                    "acknowledgement.not-on-the-leaders-disk", node, position,
                    "acknowledges it to the client at the level Asynchronous, before it has written it to its own disk");
            }

            return;
        }

        if (!commits.IsCommitted(position))
        {
            Fail(
                "acknowledgement.not-committed", node, position,
                $"acknowledges it to the client at the level {acknowledgement}, before a quorum has committed it");
        }
        else if (acknowledgement == WriteAcknowledgement.All)
        {
            CheckAll(node, position);
            AcknowledgedByAll?.Invoke(position);
        }
    }

    private void CheckAll(NodeId node, LogPosition position)
    {
        (Membership membership, ulong index) = memberships.Of(node)!;
        if (index > commits.Newest)
        {
            Fail(
                "acknowledgement.of-an-unsettled-membership", node, position,
                $"acknowledges it by all, and the membership of entry {index} that it follows is not committed");
        }

        foreach (Member member in membership.Voters.Concat(membership.Learners))
        {
            if (!logs.Holds(member.Id, position))
            {
                Fail(
                    "acknowledgement.not-on-every-disk", node, position,
                    $"acknowledges it at the level All, but the {(membership.IsVoter(member.Id) ? "voter" : "learner")} n{member.Id} "
                        + "does not have it on disk");
                return;
            }
        }
    }

    private void Fail(string check, NodeId node, LogPosition position, string what) =>
        world.Fail(ViolationClass.Safety, check, $"entry {position.Index} of term {position.Term}: n{node} {what}");
}
