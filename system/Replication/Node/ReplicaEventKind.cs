namespace SimGraph.Replication.Node;

/// <summary>The kinds of input of the event loop.</summary>
internal enum ReplicaEventKind : byte
{
    /// <summary>A flag outside the queue needs checking: a tick, a peer's report, or a completed state flush.</summary>
    Wake = 0,

    /// <summary>A consensus message of a peer.</summary>
    Message,

    /// <summary>A client's command to replicate.</summary>
    Command,

    /// <summary>A client's query.</summary>
    Query,

    /// <summary>A request to inspect the log or the state.</summary>
    Inspection,

    /// <summary>A client's query that the leader's lease may answer.</summary>
    LeaseQuery,

    /// <summary>A client's request to change or describe the membership, or to transfer the leadership.</summary>
    Administration,
}
