namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>How rewritten code packs further numbers into the operands of a <see cref="MemoryEvent"/>.</summary>
internal static class EventOperands
{
    /// <summary>The index that accompanies the address of a static field.</summary>
    public const int StaticIndex = 1;

    /// <summary>An event has the size of a stored struct, or the use of a buffer, in its bits from this one on.</summary>
    public const int SizeShift = 8;

    /// <summary>The index that accompanies a range has its start in the bits from this one on, and its length below them.</summary>
    public const int StartShift = 32;

    /// <summary>Returns an event without those numbers.</summary>
    public static MemoryEvent KindOf(MemoryEvent kind) => (MemoryEvent)((int)kind & ((1 << SizeShift) - 1));

    public static bool IsPlainAccess(MemoryEvent kind) => KindOf(kind) is >= MemoryEvent.Read and <= MemoryEvent.WriteReference;
}
