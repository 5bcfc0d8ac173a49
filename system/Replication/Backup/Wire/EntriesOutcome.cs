namespace SimGraph.Replication.Backup.Wire;

/// <summary>The result of a request for the entries after a position. Values are part of the wire format.</summary>
internal enum EntriesOutcome : byte
{
    /// <summary>At least one entry was found.</summary>
    Found = 0,

    /// <summary>The member has applied no later entries.</summary>
    NothingNewer = 1,

    /// <summary>The member's log starts after that position.</summary>
    Cut = 2,

    /// <summary>The member applied an entry of another term at that index, so the position is from another cluster.</summary>
    AnotherHistory = 3,
}
