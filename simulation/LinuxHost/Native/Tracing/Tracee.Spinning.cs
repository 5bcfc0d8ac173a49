// A thread is examined at a real time, which must not influence the run. So a loop counts as a spin only with proof that it cannot end by
// itself: one round restores all registers and all writable memory. Then it is found on a machine of any speed, and the number of rounds
// leaves no trace. Any other computation just continues.
//
// Other threads run if a loop has at most 300 instructions and changes nothing. Any other endless loop without a system call fails the run.

using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Native.Tracing;

internal sealed unsafe partial class Tracee
{
    /// <summary>The thread is at the start of a loop that it cannot leave by itself.</summary>
    public const int SpinStop = 1 << 20;

    private const int Computes = SpinStop + 1;
    private const int SpinLengthMax = 300;
    private const int SingleStep = 9, GetRegisterSet = 0x4204, SetSignalMask = 0x420B;

    /// <summary>At a <see cref="SpinStop"/>: the number of instructions in a round.</summary>
    public int SpinLength { get; private set; }

    /// <summary>At a <see cref="SpinStop"/>: executes instructions of the loop.</summary>
    public void Advance(int instructions) => StepThrough(instructions, []);

    // The least rotation of a round is the same wherever the thread was interrupted. Addresses count first, because a register that the
    // loop does not use may hold the number of the core.
    private static int StartOf(List<(long Address, ulong Registers)> steps, int length)
    {
        long[] addresses = [.. steps.Select(static step => step.Address)];
        ulong[] registers = [.. steps.Select(static step => step.Registers)];
        return Enumerable.Range(0, length).Order(Rotations(addresses)).ThenBy(static start => start, Rotations(registers)).First();

        Comparer<int> Rotations<T>(T[] values)
            where T : IComparable<T> =>
            Comparer<int>.Create((left, right) => values.AsSpan(left, length).SequenceCompareTo(values.AsSpan(right, length)));
    }

    // Returns SpinStop, Computes, or the stop at a signal.
    private int FindSpin()
    {
        List<(long Address, ulong Registers)> steps = [];
        if (StepThrough(2 * SpinLengthMax, steps) is { } early)
        {
            return early;
        }

        SpinLength = Enumerable.Range(1, SpinLengthMax).FirstOrDefault(length => steps.Skip(length).SequenceEqual(steps.SkipLast(length)));
        if (SpinLength == 0 || WritablePages.Of(Id) is not { } pages)
        {
            return Computes;
        }

        ulong before = HashState(pages);
        if (StepThrough(SpinLength, []) is { } late)
        {
            return late;
        }

        if (HashState(pages) != before)
        {
            return Computes;
        }

        Advance(StartOf(steps[^(2 * SpinLength)..], SpinLength) + 1);
        return SpinStop;
    }

    // Returns null after all steps, and otherwise Computes or the stop at a signal.
    private int? StepThrough(int count, List<(long Address, ulong Registers)> steps)
    {
        // If SIGTRAP is blocked during a step, the kernel removes its handler.
        ulong mask = Mask, stepping = mask & ~Signals.Bit(Trap);
        _ = Request(SetSignalMask, sizeof(ulong), (long)&stepping);
        int stop = Trap;
        while (steps.Count < count && (stop = MayStep() ? Expect(Step(SingleStep)) : Computes) is Trap or Signals.Stop)
        {
            if (stop == Trap)
            {
                steps.Add((_registers.Rip, XxHash3.HashToUInt64(MemoryMarshal.AsBytes(new ReadOnlySpan<Registers>(in _registers)))));
            }
        }

        _ = Request(SetSignalMask, sizeof(ulong), (long)&mask);
        return stop == Trap ? null : stop;
    }

    // A step would change the effect of syscall, int3, int, pushf and popf.
    private bool MayStep()
    {
        Span<byte> code = stackalloc byte[Registers.CallBytes];
        return TryRead(_registers.Rip, code) && code is not ([0x0F, 0x05] or [0xCC or 0xCD or 0x9C or 0x9D, _]);
    }

    private ulong HashState(List<(long Start, int Bytes)> pages)
    {
        const int VectorRegisters = 0x202;
        var hash = new XxHash3();
        byte[] buffer = new byte[WritablePages.RangeBytesMax];
        fixed (byte* first = buffer)
        {
            long* vector = stackalloc long[] { (long)first, buffer.Length };
            RealKernel.Require(Request(GetRegisterSet, VectorRegisters, (long)vector), "reading the registers of a traced process");
        }

        hash.Append(buffer);
        hash.Append(MemoryMarshal.AsBytes(new ReadOnlySpan<Registers>(in _registers)));
        foreach ((long start, int bytes) in pages)
        {
            _ = TryRead(start, buffer.AsSpan(0, bytes));
            hash.Append(buffer.AsSpan(0, bytes));
        }

        return hash.GetCurrentHashAsUInt64();
    }
}
