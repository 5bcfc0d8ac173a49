namespace SimGraph.Replication.Wire;

/// <summary>A frame with a kind and no payload.</summary>
internal readonly record struct EmptyPayload(FrameKind Kind) : IFramePayload
{
    public int Length => 0;

    public void WriteTo(FrameWriter writer)
    {
    }
}
