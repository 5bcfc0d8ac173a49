namespace SimGraph.Storage.Lsm;

/// <summary>
/// The tree accepts no more writes. Either a write or flush failed, so that the process must restart and recover from what the disk
/// actually holds, or a reader has found damage, which is then the inner exception.
/// </summary>
public sealed class LsmFailedException(string message, Exception? innerException = null) : LsmException(message, innerException);
