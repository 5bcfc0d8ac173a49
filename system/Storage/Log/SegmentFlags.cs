namespace SimGraph.Storage.Log;

/// <summary>The flags in a segment's header. Values are part of the on-disk format.</summary>
[Flags]
internal enum SegmentFlags : uint
{
    /// <summary>No flags; the only valid value in version 1.</summary>
    None = 0,

    /// <summary>Zeros after the last record are preallocated space, not damage.</summary>
    Preallocated = 1,
}
