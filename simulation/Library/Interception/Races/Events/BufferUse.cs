namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>
/// What a call of the framework does with an array or a span. It follows the <see cref="MemoryEvent"/> from the bit
/// <see cref="EventOperands.SizeShift"/> on. Without any flag, the call only makes a view of the array.
/// </summary>
[Flags]
internal enum BufferUse
{
    None = 0,

    /// <summary>The call may stop early, as a search does. Only its first element is certain.</summary>
    ReadsFirst = 1,
    ReadsAll = 2,

    /// <summary>The detector compares the elements before and after the call.</summary>
    MayWrite = 4,

    /// <summary>The call begins an operation that fills the buffer after the call has returned.</summary>
    WritesLater = 8,

    /// <summary>It is the first buffer of its call that has <see cref="MayWrite"/>.</summary>
    BeginsCall = 16,

    /// <summary>The start and the length of the range are in bytes.</summary>
    CountsBytes = 32,

    /// <summary>For a span, the size of an element is a multiple of this.</summary>
    ElementByte = 64,
}
