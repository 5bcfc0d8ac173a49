namespace SimGraph.Properties.Storage.Trees;

/// <summary>What an operation of a tree's workload does.</summary>
internal enum LsmOperationKind
{
    /// <summary>Applies a batch.</summary>
    Apply,

    Flush,

    /// <summary>Compacts everything, or a range.</summary>
    Compact,

    /// <summary>Replaces the entire content.</summary>
    Replace,

    /// <summary>Makes room for a batch before it is applied.</summary>
    MakeRoom,

    /// <summary>Waits until the durable sequence advances.</summary>
    WaitForDurable,

    /// <summary>Reads every key.</summary>
    Get,

    /// <summary>Scans all keys forward.</summary>
    Scan,

    /// <summary>Scans all keys backward.</summary>
    ScanBack,

    /// <summary>Takes a snapshot and keeps it.</summary>
    TakeSnapshot,

    /// <summary>Compares the oldest snapshot with the tree's content at that time, and releases it.</summary>
    CheckSnapshot,

    /// <summary>Opens a cursor, moves it a little, and keeps it.</summary>
    OpenCursor,

    /// <summary>Moves the oldest cursor to its end.</summary>
    CheckCursor,

    /// <summary>Lets time pass.</summary>
    Wait,

    /// <summary>Reads all tables.</summary>
    Verify,
}
