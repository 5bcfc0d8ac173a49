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

    /// <summary>Restart a node at another address, and record that in the membership.</summary>
    Move,

    /// <summary>Restart a node on an empty disk at another address, and replace it under the same id.</summary>
    MoveToNewDisk,

    /// <summary>Kill a member, and keep it off until <see cref="Return"/> or the end of the faults.</summary>
    Leave,

    /// <summary>Restart the absent member, and wait until it has caught up.</summary>
    Return,

    /// <summary>Send a command about a node that is not a member.</summary>
    NameUnknownNode,
}
