namespace SimGraph.Replication.Wire;

/// <summary>
/// Tells a peer that its bytes still arrive, although its ping has not: buffers on the way may hold megabytes. Older nodes take this frame
/// for the answer to their ping, which has the same effect.
/// </summary>
internal readonly record struct ProgressNote : IFramePayload
{
    public FrameKind Kind => FrameKind.Pong;

    public int Length => 1;

    public void WriteTo(FrameWriter writer) => writer.WriteByte(0);
}
