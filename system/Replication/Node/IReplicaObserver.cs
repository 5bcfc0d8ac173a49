using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>
/// Observes a node's decisions. Its methods are called by the node's own tasks, one at a time and in order, never after <see
/// cref="ReplicaNode.StopAsync"/> has returned. Must not block; an exception stops the node.
/// </summary>
public interface IReplicaObserver
{
    /// <summary>The node has recovered its state and its log, which ends at <paramref name="last"/>, and begins to take part.</summary>
    void Started(HardState hard, LogPosition last, ReplicatedStateMachine state);

    /// <summary>
    /// The role, the term or the known leader changed. Every change is reported, in order: follower, pre-candidate, candidate and leader,
    /// each with its term.
    /// </summary>
    void RoleChanged(ConsensusRole role, ulong term, NodeId? leader);

    /// <summary>A new membership is in force, committed or not. Also called for the first one, when the node begins to take part.</summary>
    /// <param name="membership">The new membership.</param>
    /// <param name="index">Index of the entry that holds it; 0 for the initial membership.</param>
    void MembershipChanged(Membership membership, ulong index)
    {
    }

    /// <summary>
    /// These entries are durable in this node's log, and replace any at the same or later indexes. Called before this node acknowledges
    /// them to any other.
    /// </summary>
    /// <param name="start">
    /// If set, the state covers everything up to this position, and the log holds only these entries. Null if the existing log continues.
    /// </param>
    /// <param name="entries">Contiguous; must not be retained.</param>
    void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries)
    {
    }

    /// <summary>This node, as leader, is about to acknowledge a client's write.</summary>
    /// <param name="position">The write's position in the log.</param>
    /// <param name="acknowledgement">The level of the acknowledgement: asynchronous, quorum or all.</param>
    void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement)
    {
    }

    /// <summary>An entry is committed; it will be applied after those before it.</summary>
    void Committed(LogEntry entry);

    /// <summary>An entry was applied.</summary>
    void Applied(LogEntry entry, ReplicatedStateMachine state);

    /// <summary>The state was made durable up to an entry that was applied before.</summary>
    void StateFlushed(LogPosition position);

    /// <summary>The state was replaced by a leader's snapshot, which is durable on this node.</summary>
    void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state);
}
