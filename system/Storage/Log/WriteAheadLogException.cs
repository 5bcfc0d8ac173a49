namespace SimGraph.Storage.Log;

/// <summary>
/// The log's disk failed. Whether the batches in flight are durable is unknown, so the log accepts no more appends. This is fatal: the
/// process must restart, and recover from what the disk actually holds.
/// </summary>
public sealed class WriteAheadLogException(string message, Exception? innerException = null) : Exception(message, innerException);
