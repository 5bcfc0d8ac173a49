using System.Runtime.InteropServices;
using SimGraph.Rules.Coverage;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>A range that a call of the framework may change, with a copy of its first elements from before the call.</summary>
internal sealed class PassedBuffer
{
    private readonly Array _before;
    private readonly nint _start;
    private readonly long _step;

    /// <summary>The step is that of the scheduler, which shows whether other threads have run during the call.</summary>
    public PassedBuffer(Array array, ArrayRange range, string? site, long step)
    {
        (Array, Site, _step) = (array, site, step);
        nint size = AddressOwners.OffsetOf(array, 1);
        int first = (int)(range.Start / size);
        int count = (int)Math.Min(((range.End + size - 1) / size) - first, CheckLimits.ArrayElements.Max);

        // An array of the same type lets the collector update the references in both.
        _before = Array.CreateInstanceFromArrayType(array.GetType(), count);
        _start = first * size;
        Array.Copy(array, first, _before, 0, count);
    }

    public Array Array { get; }

    public string? Site { get; }

    /// <summary>Returns the range from the first to the last changed byte; null if nothing has changed.</summary>
    public ArrayRange? FindChange(long step)
    {
        // If the call has blocked, another thread may have filled a later part of the array, which this call did not reach.
        int bytes = (int)AddressOwners.OffsetOf(_before, step == _step ? _before.Length : 1);
        ReadOnlySpan<byte> before = BytesOf(_before, 0, bytes);
        ReadOnlySpan<byte> after = BytesOf(Array, _start, bytes);
        int first = before.CommonPrefixLength(after);
        if (first == bytes)
        {
            return null;
        }

        const int Block = 64;
        int end = bytes;
        while (end - Block > first && before[(end - Block)..end].SequenceEqual(after[(end - Block)..end]))
        {
            end -= Block;
        }

        while (end - 1 > first && before[end - 1] == after[end - 1])
        {
            end--;
        }

        // An access to an element is recorded at its first byte.
        nint size = AddressOwners.OffsetOf(Array, 1);
        return new ArrayRange(_start + (first / size * size), _start + ((end + size - 1) / size * size));
    }

    private static ReadOnlySpan<byte> BytesOf(Array array, nint start, int count) => MemoryMarshal.CreateReadOnlySpan(
        ref System.Runtime.CompilerServices.Unsafe.Add(ref MemoryMarshal.GetArrayDataReference(array), start), count);
}
