namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>A replica's request. A job without an identity triggers the cleanup of idle transfers.</summary>
/// <param name="Replica">The replica's socket identity.</param>
/// <param name="Request">The number of the catch-up request.</param>
/// <param name="FromIndex">The first requested index; 0 for a chunk request.</param>
/// <param name="Chunk">The number of the requested chunk.</param>
/// <param name="BytesMax">Size limit of each response to the catch-up.</param>
internal readonly record struct CatchUpJob(ReadOnlyMemory<byte> Replica, ulong Request, ulong FromIndex, uint Chunk, int BytesMax);
