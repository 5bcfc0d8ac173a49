namespace SimGraph.Replication.Backup.Wire;

/// <summary>The action that a backup client requests from a member. Values are part of the wire format.</summary>
internal enum BackupAction : byte
{
    /// <summary>Freeze the state for this connection, replacing any state that it froze before.</summary>
    Freeze = 0,

    /// <summary>Read the next chunk of the frozen state.</summary>
    Chunk = 1,

    /// <summary>Read committed entries after a position.</summary>
    Entries = 2,

    /// <summary>Release the frozen state, if there is one, and report the UID of the cluster.</summary>
    Release = 3,
}
