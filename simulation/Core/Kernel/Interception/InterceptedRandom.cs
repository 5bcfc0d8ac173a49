// A static constructor, or other lazy initialization, draws its numbers only in the first run of a process. So a number depends on the
// seed, the step, its kind, and its position among those of that step and kind. An additional draw then changes few others.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The numbers of <c>Guid.NewGuid</c>, of <c>RandomNumberGenerator</c>, and of each <c>Random</c> without a seed.</summary>
/// <param name="seed">The seed of the run.</param>
/// <param name="step">Returns the number of its current step.</param>
internal sealed class InterceptedRandom(ulong seed, Func<long> step)
{
    private static readonly FieldInfo? GeneratorOfActivities =
        RuntimeMembers.FindField(typeof(Activity).Assembly.GetType("System.Diagnostics.RandomNumberGenerator"), "t_random");

    private readonly Dictionary<InterceptedCall, (long Turn, ulong Count)> _draws = [];

    /// <summary>
    /// Renews this thread's generator for the IDs of activities. It seeds itself with <c>Guid.NewGuid</c>, which would otherwise happen
    /// during a request of the thread's first run. Call it at the start of a run, and after its end.
    /// </summary>
    public static void SeedActivityIds()
    {
        GeneratorOfActivities?.SetValue(null, null);
        _ = ActivityTraceId.CreateRandom();
    }

    public ulong Next(InterceptedCall kind)
    {
        long turn = step();
        ulong count = _draws.TryGetValue(kind, out (long Turn, ulong Count) last) && last.Turn == turn ? last.Count + 1 : 0;
        _draws[kind] = (turn, count);
        ulong ofStep = StableHash.Mix(StableHash.Combine(StableHash.Mix(seed), (ulong)turn));
        return StableHash.Mix(StableHash.Combine(ofStep + (ulong)kind, count));
    }

    public Guid NextGuid()
    {
        Span<byte> bytes = stackalloc byte[16];
        Fill(bytes, InterceptedCall.NewGuid);

        // The version and the variant of a random UUID.
        bytes[6] = (byte)((bytes[6] & 0x0F) | 0x40);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes, bigEndian: true);
    }

    /// <summary>Fills a span of bytes. It cannot be boxed, so the patched method passes the address of its parameter.</summary>
    public object FillSpanAt(nint address)
    {
        Fill(Unsafe.AddByteOffset(ref Unsafe.NullRef<Span<byte>>(), address), InterceptedCall.FillNumbers);
        return true;
    }

    public object Fill(nint address, int length)
    {
        Fill(MemoryMarshal.CreateSpan(ref Unsafe.AddByteOffset(ref Unsafe.NullRef<byte>(), address), length), InterceptedCall.FillSecret);
        return true;
    }

    private void Fill(Span<byte> bytes, InterceptedCall kind)
    {
        ulong number = 0;
        for (int i = 0; i < bytes.Length; i++)
        {
            number = i % sizeof(ulong) == 0 ? Next(kind) : number >> 8;
            bytes[i] = (byte)number;
        }
    }
}
