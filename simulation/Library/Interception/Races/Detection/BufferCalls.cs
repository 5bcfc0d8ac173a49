using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Turns the buffers that a thread passes to the framework into accesses to ranges of arrays.</summary>
internal readonly ref struct BufferCalls(RaceDetector detector, Actor actor, AddressOwners owners, Scheduler scheduler)
{
    private long Step => scheduler.Steps;

    /// <summary>The arguments are those that <c>MemoryHook</c> creates for each event.</summary>
    public void Answer(object? subject, ref byte address, nint index, MemoryEvent kind, BufferUse use, string? site)
    {
        // If the previous call has thrown an exception, its buffers are still listed.
        if (use.HasFlag(BufferUse.BeginsCall))
        {
            actor.Buffers = [];
        }

        switch (kind)
        {
            case MemoryEvent.PassArray:
                OnElements(subject, (int)((long)index >> EventOperands.StartShift), (int)index, use, site);
                break;
            case MemoryEvent.PassMemory:
                // The highest bit of the start marks a pinned array.
                Segment segment = Unsafe.As<byte, Segment>(ref address);
                OnElements(segment.Owner, segment.Start & int.MaxValue, segment.Count, use, site);
                break;
            case MemoryEvent.PassSpan:
                OnSpan(Unsafe.As<byte, Span<byte>>(ref address), use, site);
                break;
            default:
                EndCall();
                break;
        }
    }

    private void OnElements(object? subject, int start, int count, BufferUse use, string? site)
    {
        if (subject is not Array array || !array.GetType().IsSZArray || start < 0)
        {
            return;
        }

        if (use == BufferUse.None)
        {
            owners.Add(array);
            return;
        }

        nint size = use.HasFlag(BufferUse.CountsBytes) ? 1 : AddressOwners.OffsetOf(array, 1);
        OnRange(array, start * size, count * size, use, site);
    }

    private void OnSpan(Span<byte> span, BufferUse use, string? site)
    {
        ref byte first = ref MemoryMarshal.GetReference(span);
        if (owners.TryFind(ref first, out object? owner) && owner is Array array && array.GetType().IsSZArray)
        {
            nint size = (int)use / (int)BufferUse.ElementByte;
            OnRange(array, AddressOwners.OffsetOf(array, ref first), span.Length * size, use, site);
        }
    }

    private void OnRange(Array array, nint start, nint bytes, BufferUse use, string? site)
    {
        var range = new ArrayRange(start, Math.Min(start + bytes, AddressOwners.OffsetOf(array, array.Length)));
        if (range.End <= range.Start)
        {
            return;
        }

        ArrayRange certain = use.HasFlag(BufferUse.ReadsAll) ? range : range with { End = start + 1 };
        detector.BeforeRange(actor, array, start, mayWrite: (use & (BufferUse.MayWrite | BufferUse.WritesLater)) != 0, site);
        detector.OnRange(actor, array, certain, use.HasFlag(BufferUse.WritesLater) ? MemoryEvent.Write : MemoryEvent.Read, site);
        if (use.HasFlag(BufferUse.MayWrite))
        {
            actor.Buffers = [.. actor.Buffers, new PassedBuffer(array, range, site, Step)];
        }
    }

    private void EndCall()
    {
        foreach (PassedBuffer buffer in actor.Buffers)
        {
            if (buffer.FindChange(Step) is { } changed)
            {
                detector.OnRange(actor, buffer.Array, changed, MemoryEvent.Write, buffer.Site);
            }
        }

        actor.Buffers = [];
    }

    /// <summary>The fields that <see cref="Memory{T}"/>, <see cref="ReadOnlyMemory{T}"/> and <see cref="ArraySegment{T}"/> have.</summary>
    private readonly record struct Segment(object? Owner, int Start, int Count);
}
