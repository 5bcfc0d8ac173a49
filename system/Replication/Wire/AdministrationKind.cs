namespace SimGraph.Replication.Wire;

/// <summary>The operation of an <see cref="AdministrationRequest"/>. Values are part of the wire format.</summary>
internal enum AdministrationKind : byte
{
    /// <summary>Return the current membership.</summary>
    Describe = 0,

    /// <summary>Add a node as learner.</summary>
    AddLearner = 1,

    /// <summary>Make a learner a voter, once it has caught up.</summary>
    Promote = 2,

    Remove = 3,

    /// <summary>Transfer the leadership to another voter.</summary>
    TransferLeadership = 4,

    /// <summary>Change a member's address.</summary>
    Move = 5,

    /// <summary>Found a cluster, unless the node belongs to one. Any node answers it, not only a leader.</summary>
    Found = 6,
}
