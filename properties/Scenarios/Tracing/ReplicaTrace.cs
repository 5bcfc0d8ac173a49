using SimGraph.Cluster.Consensus;
using SimGraph.Replication;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Tracing;

/// <summary>Adds a node's roles and decisions to the trace, before the checkers see them. They are not part of the hash.</summary>
internal sealed class ReplicaTrace(Machine machine, IReplicaObserver inner) : IReplicaObserver
{
    private (ConsensusRole Role, ulong Term)? _shown;

    /// <summary>Returns the observer itself unless the run is recorded.</summary>
    public static IReplicaObserver Around(Machine machine, IReplicaObserver inner) =>
        machine.World.Trace.IsRecording ? new ReplicaTrace(machine, inner) : inner;

    public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
    {
        Decide($"recovers {RaftText.Of(hard)}, and a log that ends at {RaftText.Of(last)}");
        inner.Started(hard, last, state);
    }

    public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
    {
        if ((role, term) != _shown)
        {
            _shown = (role, term);
            machine.World.Trace.Annotate(TraceKind.Role, machine, role == ConsensusRole.Leader ? 1 : 0, RaftText.Of(role, term));
        }

        inner.RoleChanged(role, term, leader);
    }

    public void MembershipChanged(Membership membership, ulong index)
    {
        Decide($"follows the membership of entry {index}: {RaftText.Of(membership)}");
        inner.MembershipChanged(membership, index);
    }

    public void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries)
    {
        if (entries.Count > 0)
        {
            Decide($"has {RaftText.Of(entries)} on disk");
        }

        inner.LogPersisted(start, entries);
    }

    public void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement) => inner.Acknowledged(position, acknowledgement);

    public void Committed(LogEntry entry)
    {
        // Followers only repeat the decision, and the leader's messages carry it.
        if (_shown?.Role == ConsensusRole.Leader)
        {
            Decide($"commits {RaftText.Of([entry])}: {RaftText.ContentOf(entry)}");
        }

        inner.Committed(entry);
    }

    public void Applied(LogEntry entry, ReplicatedStateMachine state) => inner.Applied(entry, state);

    public void StateFlushed(LogPosition position)
    {
        Decide($"has its state up to {RaftText.Of(position)} on disk");
        inner.StateFlushed(position);
    }

    public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
    {
        Decide($"installs the snapshot at {RaftText.Of(position)}");
        inner.SnapshotInstalled(position, state);
    }

    private void Decide(string text) => machine.World.Trace.Annotate(TraceKind.Note, machine, 0, text);
}
