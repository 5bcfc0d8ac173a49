namespace SimGraph.Properties.Cluster.Plan;

/// <summary>A change that the operator makes to the cluster.</summary>
public enum ChangeKind
{
    /// <summary>Add a new node and promote it to a voter.</summary>
    Grow,

    Remove,

    RemoveLeader,

    /// <summary>Destroy a machine and its disk, and add a new node in its place.</summary>
    Replace,

    /// <summary>Transfer the leadership to another voter.</summary>
    Transfer,

    /// <summary>Restart a node on an empty disk, and replace it under the same id.</summary>
    ReplaceDisk,
}
