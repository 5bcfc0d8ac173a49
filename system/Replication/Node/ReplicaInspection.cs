using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Node;

/// <summary>Inspects a node's log, its state, or the log and then the state.</summary>
internal abstract class ReplicaInspection
{
    /// <summary>Called on the event loop first. An inspection whose caller reads on from the log records its position.</summary>
    public virtual void RecordReader(LogReaders readers, in AppliedState applied)
    {
    }

    /// <summary>Called on the event loop, between two turns; must not block.</summary>
    /// <param name="core">Provides the log.</param>
    /// <param name="applied">The progress of the state machine.</param>
    /// <returns>True if nothing more is needed; else <see cref="InspectState"/> is called next.</returns>
    public virtual bool InspectLog(ConsensusCore core, in AppliedState applied) => false;

    /// <summary>Called between applying two entries; must not block.</summary>
    public virtual void InspectState(ReplicatedStateMachine machine)
    {
    }

    /// <summary>Called instead of the inspection when the node is stopping.</summary>
    public abstract void Refuse();
}
