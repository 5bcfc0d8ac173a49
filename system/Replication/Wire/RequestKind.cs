namespace SimGraph.Replication.Wire;

/// <summary>The kind of a client request. Values are part of the wire format.</summary>
internal enum RequestKind : byte
{
    /// <summary>
    /// Replicate and apply a command of the state machine, and answer with its result: acknowledged as the cluster is configured, but
    /// never before it is applied.
    /// </summary>
    Command = 1,

    /// <summary>Answer a query, linearizably.</summary>
    Query = 2,

    /// <summary>
    /// Answer a query using the leader's lease, if it has one. Linearizable as long as the clocks stay within the drift bound.
    /// </summary>
    LeaseQuery = 3,

    /// <summary>Describe or change the membership, or transfer the leadership: <see cref="AdministrationRequest"/>.</summary>
    Administration = 4,

    /// <summary>A command, acknowledged as the cluster is configured.</summary>
    DefaultCommand = 5,

    /// <summary>A command, acknowledged when it is durable on the leader.</summary>
    AsynchronousCommand = 6,

    /// <summary>A command, acknowledged when it is applied.</summary>
    QuorumCommand = 7,

    /// <summary>A command, acknowledged when it is applied and every member has it durably.</summary>
    AllCommand = 8,

    /// <summary>Read part of the state or the log for a backup; any member serves it: <see cref="Backup.Wire.BackupRequest"/>.</summary>
    Backup = 9,
}
