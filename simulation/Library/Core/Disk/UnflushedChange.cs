namespace SimGraph.Simulation.Disk;

/// <summary>A write or length change that no flush has covered yet.</summary>
/// <param name="Sequence">Increases within a file.</param>
/// <param name="Offset">The file offset of a write, or the new length.</param>
/// <param name="BytesAt">The offset in the file's buffer of unflushed bytes; <see cref="Zeros"/> for zeros, -1 for a length change.</param>
/// <param name="Count">The number of bytes written.</param>
internal readonly record struct UnflushedChange(long Sequence, long Offset, int BytesAt, int Count)
{
    /// <summary>Marks a write of zeros, whose bytes are not stored.</summary>
    internal const int Zeros = -2;

    internal bool IsWrite => BytesAt != -1;

    internal long End => Offset + Count;

    /// <summary>Returns the part of a write that lies between two offsets; nothing if there is none.</summary>
    internal UnflushedChange[] Within(long start, long end)
    {
        (start, end) = (Math.Max(start, Offset), Math.Min(end, End));
        return start >= end ? []
            : [this with { Offset = start, Count = (int)(end - start), BytesAt = BytesAt < 0 ? BytesAt : BytesAt + (int)(start - Offset) }];
    }
}
