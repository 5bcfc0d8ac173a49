namespace SimGraph.Replication.Wire;

/// <summary>A connection that its sender lends to the tasks that add frames to its <see cref="Outbox"/>.</summary>
internal interface ILentConnection
{
    /// <summary>
    /// Starts a write. Must not await anything itself: a write that does not complete synchronously is awaited by the sender, because the
    /// task that started it may end first.
    /// </summary>
    ValueTask BeginWriteAsync(FrameWriter frames);

    /// <summary>Called after a successful write.</summary>
    void EndWrite();
}
