namespace SimGraph.Storage.Audit;

/// <summary>
/// The audit log's disk failed. Whether the events in flight are durable is unknown, so the log accepts no more events. This is fatal: the
/// process must restart, and recover from what the disk actually holds.
/// </summary>
public sealed class AuditException(string message, Exception? innerException = null) : Exception(message, innerException);
