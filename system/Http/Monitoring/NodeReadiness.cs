// The rule: while a node cannot serve, its health names the cause. /health/ready and the metric node.unready both read this one list.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Monitoring;

/// <summary>Finds out why a node cannot serve. Reads only memory. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="audit">Null if changes are not audited.</param>
/// <param name="gate">Null if the node does not serve HTTP.</param>
internal sealed class NodeReadiness(ReplicaNode node, AuditLog? audit, RequestGate? gate)
{
    /// <summary>Returns every possible cause, with a reason for those that hold now.</summary>
    public (string Cause, string? Reason)[] Check()
    {
        ReplicaStatus status = node.Status;
        bool hasEnded = node.Completion.IsCompleted;
        bool runs = !hasEnded && status.Membership is not null;
        bool lacksLeader = runs && status.Leader is null;
        return
        [
            ("ended", hasEnded ? $"the node has ended{Because(node.Completion.Exception?.InnerException)}" : null),
            ("starting", !hasEnded && !runs ? "the node is not running yet" : null),
            ("no-leader", lacksLeader ? "the node knows no leader" : null),
            ("founding", lacksLeader ? Founding(status) : null),
            ("uncertain-log", lacksLeader && status.UncertainTerm > 0 ? UncertainLog(status.UncertainTerm) : null),
            ("refused", lacksLeader && status.Refusal is { } refusal ? $"another node refuses this one: {refusal}" : null),
            ("not-member", lacksLeader && !status.Membership!.Contains(status.Self)
                ? "the node is not a member of its cluster: it was removed, or has not been added yet" : null),
            ("no-state", runs && !lacksLeader && status.AppliedIndex == 0 ? "the node has applied nothing yet" : null),
            ("disk-stalled", runs && status.IsDiskStalled
                ? "the node waits for a write to its log, or for a snapshot to be installed: check whether its disk hangs" : null),
            ("state-stalled", runs && status.IsStateStalled
                ? "work on the state makes no progress: check whether the disk is full or hangs" : null),
            ("log-full", runs && status.IsLogFull
                ? "the log is full, because the state does not become durable: check whether the disk is full or hangs" : null),
            ("audit-failed", audit?.Failure is { } failure
                ? $"the audit log has failed: changes are refused until its disk works and has room{Because(failure)}" : null),
            ("stopping", gate is { IsClosed: true } ? "the node is stopping" : null),
        ];
    }

    private static string? Founding(ReplicaStatus status)
    {
        Membership members = status.Membership!;
        if (status.ExistingMember is { } existing)
        {
            return $"the data folder is empty, and node {existing} belongs to an existing cluster: start that cluster, and "
                + "run 'simgraph-server member replace' if it does not take this node in";
        }

        if (members.Cluster.IsKnown && members.Voters.FirstOrDefault(static voter => voter.Incarnation == 0) is { } late)
        {
            return $"node {late.Id} has not joined yet, so its vote counts only if all voters agree: start every voter. If one has lost "
                + "its disk for good, start it on an empty folder";
        }

        return status.Last.Index > 0 || members.Voters.IsEmpty ? null
            : "the data folder is empty, so the node waits for its cluster. To create a new cluster, run 'simgraph-server init' once";
    }

    private static string UncertainLog(ulong term) =>
        $"the node may have lost its last entries of term {term}, so its vote counts only if all voters agree: start every voter, or if "
            + $"one is gone for good, restart this node with --accept-cut-log {term}";

    private static string Because(Exception? failure) => failure is null ? string.Empty : $" ({failure.Message})";
}
