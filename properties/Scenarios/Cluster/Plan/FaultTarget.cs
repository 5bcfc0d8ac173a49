namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Selects the node of a fault by its role, so that a script keeps its meaning after the code changes.</summary>
public enum FaultTarget
{
    /// <summary>The leader of the newest term, if there is one.</summary>
    Leader,

    /// <summary>A node that is not the leader.</summary>
    Follower,

    /// <summary>The node at the fault's ordinal.</summary>
    Numbered,

    /// <summary>The machine at the fault's ordinal, among the nodes and then the programs of the workloads.</summary>
    AnyMachine,
}
