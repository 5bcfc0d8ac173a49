namespace SimGraph.Simulation.Interception.Native;

/// <summary>The extended result codes of SQLite.</summary>
internal static class SqliteCode
{
    public const int Ok = 0, Busy = 5, InputOutput = 10, NotFound = 12, Full = 13, CannotOpen = 14, ReadOnlyFolder = 1544;
    public const int ShortRead = 522, FailedWrite = 778, FailedFlush = 1034, FailedFolderFlush = 1290, FailedTruncation = 1546;
    public const int FailedStatus = 1802, FailedDeletion = 2570, NothingToDelete = 5898, FailedLock = 3850;
    public const int FailedIndexGrowth = 4874, FailedIndexLock = 5130;

    /// <summary>The code for a read that fails with EIO. The program gets <c>SQLITE_CORRUPT</c>.</summary>
    public const int DamagedDisk = 8458;
}
