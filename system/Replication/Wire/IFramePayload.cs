namespace SimGraph.Replication.Wire;

/// <summary>The payload of one frame. Implemented by structs, so that sending does not allocate.</summary>
internal interface IFramePayload
{
    FrameKind Kind { get; }

    /// <summary>Bytes that <see cref="WriteTo"/> writes.</summary>
    int Length { get; }

    void WriteTo(FrameWriter writer);
}
