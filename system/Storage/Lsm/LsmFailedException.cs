namespace SimGraph.Storage.Lsm;

/// <summary>
/// A write or flush failed, so the content of the tree's disk is unknown and the tree accepts no more writes. The process must restart, and
/// recover from what the disk actually holds.
/// </summary>
public sealed class LsmFailedException(string message, Exception? innerException = null) : LsmException(message, innerException);
