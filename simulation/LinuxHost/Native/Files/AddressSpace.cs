// Kernels differ in how they align and place mappings, so the simulator names an address for each. It needs no list of them: it counts
// downward, and reads the real mappings only if the kernel reports that an address is taken.
//
// Programs hash and compare pointers, so a run repeats only if its addresses do. Reserving all high addresses would fail under "ulimit
// -v", and would leave alignment to the kernel. A list of all mappings would need a stop for each change. Programs that require particular
// addresses, such as builds with ThreadSanitizer, are refused.

using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Chooses the addresses of the mappings of a process.</summary>
internal sealed class AddressSpace
{
    /// <summary>Linux chooses its random addresses above this one, and the simulator chooses below it.</summary>
    public const long End = 0x5550_0000_0000;

    private const int Fixed = 0x10, FixedUnlessTaken = 0x10_0000;
    private const int Page = SharedPages.PageBytes;
    private const long Bottom = 0x1000_0000_0000, Top = 0x5400_0000_0000;
    private const long LowBottom = 1L << 30, LowTop = 2L << 30;

    // The usual value of vm.mmap_min_addr.
    private const long HintMin = 64 << 10;

    private long _next = Top;

    /// <summary>Whether a mapping would replace the libraries, because its program assumes that Linux has placed them.</summary>
    public static bool ReplacesLibraries(MappingCalls.Request view) =>
        (view.Flags & Fixed) != 0 && view.Start < Top && view.Start + view.Length > Top;

    public AddressSpace Fork() => new() { _next = _next };

    /// <summary>Returns the result of <c>mmap</c> with a real descriptor.</summary>
    public long Map(NativeThread thread, MappingCalls.Request view, long descriptor)
    {
        const int Low = 0x40, HugePages = 0x4_0000;
        if ((view.Flags & (Fixed | FixedUnlessTaken)) != 0 || view.Length == 0)
        {
            return MapAt(view.Start, view.Flags);
        }

        // Only some machines have reserved huge pages.
        if ((view.Flags & HugePages) != 0 || view.Length is < 0 or > Top - Bottom)
        {
            return -ErrorNumber.NoMemory;
        }

        long bytes = (view.Length + Page - 1) & -Page;
        foreach (long candidate in Candidates(thread.Process, hint: view.Start & -Page, bytes, isLow: (view.Flags & Low) != 0))
        {
            if (MapAt(candidate, view.Flags | FixedUnlessTaken) is var result and not -ErrorNumber.FileExists)
            {
                return result;
            }
        }

        return -ErrorNumber.NoMemory;

        long MapAt(long start, long flags) => thread.Inject("mmap", start, view.Length, view.Protection, flags, descriptor, view.Offset);
    }

    /// <summary>Returns the result of <c>mremap</c>.</summary>
    public long Remap(NativeThread thread, long start, long oldLength, long newLength, int flags)
    {
        const int MayMove = 1, ToFixed = 2, PrivateAnonymous = 0x22;
        if ((flags & (MayMove | ToFixed)) != MayMove)
        {
            return SystemCall.Real;
        }

        if (flags == MayMove && thread.Inject("mremap", start, oldLength, newLength, 0) is var inPlace and not -ErrorNumber.NoMemory)
        {
            return inPlace;
        }

        long target = Map(thread, new(Start: 0, newLength, Protection: 0, PrivateAnonymous, Offset: 0), descriptor: -1);
        if (target < 0)
        {
            return target;
        }

        long result = thread.Inject("mremap", start, oldLength, newLength, flags | ToFixed, target);
        if (result < 0)
        {
            thread.Inject("munmap", target, newLength);
        }

        return result;
    }

    private static long? HighestGap(NativeProcess process, long bytes, long bottom, long top)
    {
        foreach (MemoryMaps.Mapping mapping in MemoryMaps.Of(process).Reverse())
        {
            if (mapping.Start < top && mapping.End > top - bytes)
            {
                top = mapping.Start;
            }
        }

        return top - bytes >= bottom ? top - bytes : null;
    }

    private IEnumerable<long> Candidates(NativeProcess process, long hint, long bytes, bool isLow)
    {
        if (hint >= HintMin && hint <= (isLow ? LowTop : End) - bytes)
        {
            yield return hint;
        }

        if (isLow)
        {
            if (HighestGap(process, bytes, LowBottom, LowTop) is { } low)
            {
                yield return low;
            }

            yield break;
        }

        if (_next - bytes >= Bottom)
        {
            yield return _next -= bytes;
        }

        if ((HighestGap(process, bytes, Bottom, _next) ?? HighestGap(process, bytes, Bottom, Top)) is { } gap)
        {
            yield return _next = gap;
        }
    }
}
